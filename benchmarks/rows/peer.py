"""The script that people would write instead of `swarm extract`: OpenAI's SDK with 256 calls at once, and pypdf for documents.

    python3 peer.py URL ROWS.csv|FOLDER TABLE.csv
"""
import asyncio
import csv
import json
import sys
from pathlib import Path

import openai

PROMPT = "Answer with a JSON object that has the fields number, amount and date.\n"
url, source, table = sys.argv[1], Path(sys.argv[2]), Path(sys.argv[3])
client, slots = openai.AsyncOpenAI(base_url=url, api_key="none"), asyncio.Semaphore(256)


async def ask(text: str) -> dict[str, object]:
    answer = await client.chat.completions.create(model="scripted", messages=[{"role": "user", "content": PROMPT + text}])
    return dict(json.loads(answer.choices[0].message.content or ""))


async def answer_row(row: dict[str, str]) -> dict[str, object]:
    async with slots:
        return {"item": row["text"], **await ask(json.dumps(row))}


async def answer_document(file: Path) -> dict[str, object]:
    # A script for rows would not load pypdf.
    import pypdf

    async with slots:
        try:
            text = "".join(page.extract_text() for page in pypdf.PdfReader(file).pages).encode(errors="replace").decode()
        except Exception:  # noqa: BLE001, because a damaged file can cause any exception
            return {"item": file.name}
        return {"item": file.name, **await ask(f"{file.name}\n{text}")}


async def answer_all() -> list[dict[str, object]]:
    if source.is_dir():
        return await asyncio.gather(*map(answer_document, source.iterdir()))
    return await asyncio.gather(*map(answer_row, csv.DictReader(source.read_text().splitlines())))


with table.open("w", newline="") as output:
    writer = csv.DictWriter(output, ["item", "number", "amount", "date"])
    writer.writeheader()
    writer.writerows(asyncio.run(answer_all()))
