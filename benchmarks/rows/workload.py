"""What the benchmarks of tables share: a scripted provider, the items, the command and the check of its rows."""
import asyncio
import csv
import json
import math
import os
import re
import shutil
import signal
import socket
import subprocess
import sys
import threading
import time
import zipfile
from collections.abc import Callable, Iterable
from contextlib import suppress
from dataclasses import dataclass
from itertools import cycle, islice
from pathlib import Path

sys.path.append(str(Path(__file__).resolve().parents[1] / "fix"))

from programs import CHECKOUT, LocalSwarm, Stop, end_of
from provider import Reply, Request, completion

__all__ = ["CHECKOUT", "LocalSwarm", "Stop", "end_of"]

MODEL = "scripted"
FIELDS = "number, amount:number, date:date"
ITEM = re.compile(rb"item-(\d+)")
#: A text item, an invoice and the name of a photo all stand at the beginning of a request.
SEARCHED_BYTES = 20_000
MAX_INVOICE_BYTES = 200_000
REFUSAL = {"error": {"code": "rate_limit_exceeded", "message": "Rate limit reached."}}


class Provider:
    """Answers with the number of the item as its amount. It parses no JSON, because it shares the processor with the swarm."""

    def __init__(self) -> None:
        #: The seconds that an answer takes.
        self.delay = 0.0
        #: The provider refuses further requests. It allows those of one second at once.
        self.requests_per_minute = math.inf
        self.answered: dict[int, float] = {}
        self.repeated: set[int] = set()
        self.calls = self.refused = 0
        self.booked_until = 0.0
        self.listener = socket.create_server(("127.0.0.1", 0))
        self.url = f"http://127.0.0.1:{self.listener.getsockname()[1]}/v1"
        threading.Thread(target=lambda: asyncio.run(self.listen()), daemon=True).start()

    async def listen(self) -> None:
        await (await asyncio.start_server(self.serve, sock=self.listener, backlog=1000, limit=1 << 20)).serve_forever()

    async def serve(self, reader: asyncio.StreamReader, writer: asyncio.StreamWriter) -> None:
        with suppress(ConnectionError, asyncio.IncompleteReadError):
            while True:
                length = re.search(rb"(?i)content-length: (\d+)", await reader.readuntil(b"\r\n\r\n"))
                head, answer = await self.respond(await reader.readexactly(int(length[1]) if length else 0))
                body = json.dumps(answer).encode()
                writer.write(b"HTTP/1.1 %s\r\nContent-Type: application/json\r\nContent-Length: %d\r\n\r\n%s" % (head, len(body), body))
        writer.close()

    async def respond(self, body: bytes) -> tuple[bytes, object]:
        """Returns the status with any further headers, and the body."""
        if not body:
            return b"200 OK", {"data": [{"id": MODEL}]}
        now = time.monotonic()
        if (wait := self.booked_until - now - 1) > 0:
            self.refused += 1
            return b"429 Too Many Requests\r\nRetry-After-Ms: %d" % math.ceil(1000 * wait), REFUSAL
        self.booked_until = max(self.booked_until, now) + 60 / self.requests_per_minute
        self.calls += 1
        if self.delay:
            await asyncio.sleep(self.delay)
        return b"200 OK", self.answer(body)

    def answer(self, body: bytes) -> object:
        item = ITEM.search(body, 0, SEARCHED_BYTES) or ITEM.search(body)
        number = int(item[1]) if item else 0
        if number in self.answered:
            self.repeated.add(number)
        elif number:
            self.answered[number] = time.monotonic()
        values = json.dumps({"number": "30064443", "amount": number, "date": "2014-05-07"})
        return completion(Request({"model": MODEL, "messages": []}), Reply(values) if item else Reply("", "date"))


def write_rows(folder: Path, count: int) -> Path:
    lines = (f"{number},The parcel came late and its box was open. My order was item-{number}.\n" for number in range(1, count + 1))
    (folder / "rows.csv").write_text("id,text\n" + "".join(lines))
    return folder / "rows.csv"


def write_files(folder: Path, count: int, originals: list[Path], unique: Callable[[bytes, bytes], bytes]) -> Path:
    """Adds and removes files until the folder has that many."""
    if not originals:
        raise Stop("The folder has no file of the right type and size.")
    folder.mkdir(exist_ok=True)
    names = {folder / f"item-{at + 1}{file.suffix.lower()}": file for at, file in enumerate(islice(cycle(originals), count))}
    for file in set(folder.iterdir()) - names.keys():
        file.unlink()
    for file in names.keys() - set(folder.iterdir()):
        file.write_bytes(unique(names[file].read_bytes(), file.name.encode()))
    return folder


def write_invoices(folder: Path, count: int, sources: Iterable[Path]) -> Path:
    """Repeats the PDFs below the sources. Each copy gets a last line of its own."""
    files = sorted(file for source in sources for file in source.rglob("*.pdf") if file.stat().st_size < MAX_INVOICE_BYTES)
    return write_files(folder / "invoices", count, files, lambda pdf, name: pdf + b"\n%" + name + b"\n")


def extract_command(swarm: LocalSwarm, source: Path, table: Path, *options: str) -> list[str | Path]:
    """The command has to run in the folder of the source."""
    return swarm.command("extract", source.name, "--yes", f"--fields={FIELDS}", f"--output={table}", *options)


@dataclass(frozen=True)
class Rows:
    #: The items whose row has the amount that the provider has given for them.
    right: int
    #: The rows without an amount.
    failed: int = 0


def count_rows(table: Path) -> Rows:
    if table.suffix == ".xlsx":
        # The amount stands before the date, which is a number there.
        with zipfile.ZipFile(table) as book:
            return Rows(len(set(re.findall(rb'<v>(\d+)</v></c><c [^>]*><v>41766\b', book.read("xl/worksheets/sheet1.xml")))))
    right, failed = set[str](), 0
    with table.open(encoding="utf-8-sig", newline="") as file:
        for row in csv.DictReader(file) if table.suffix == ".csv" else map(json.loads, file):
            if not row.get("amount"):
                failed += 1
            elif f"item-{row['amount']}." in (row.get("text") or row["item"]):
                right.add(row["amount"])
    return Rows(len(right), failed)


def wait_for_class_caches(program: str, folder: Path) -> None:
    """The first swarm after a build makes them in the background. Only a swarm that starts afterwards uses them."""
    if os.environ.get("SWARM_AOT") != "off":
        with LocalSwarm(program, folder / "first").running():
            pass
        shutil.rmtree(folder / "first")
        while subprocess.run(["pgrep", "-f", "AOTCacheOutput"], capture_output=True, check=False).returncode == 0:
            time.sleep(1)


def run_main(main: Callable[[], None]) -> None:
    """Turns each signal and failure into an exit code, after the swarms have stopped."""
    for ending in (signal.SIGTERM, signal.SIGHUP):
        signal.signal(ending, signal.default_int_handler)
    try:
        main()
    except (Stop, OSError) as problem:
        print(problem, file=sys.stderr)
        sys.exit(1)
    except KeyboardInterrupt:
        sys.exit(130)
