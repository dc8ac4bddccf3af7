"""Runs both jobs with the official client of MCP, in a folder with examples/shop and examples/invoices. The argument is `same` or `jobs`."""
import asyncio
import json
import os
import re
import subprocess
import sys
import zipfile
from pathlib import Path

import mcp

CHECK = "python3 -m unittest"
FIELDS = "payer, amount:number, due:date"


def connected(folder):
    return mcp.Client(mcp.stdio_client(mcp.StdioServerParameters(command="swarm", args=["mcp"], env=dict(os.environ), cwd=folder)))


async def call(client, tool, fails=False, **arguments):
    """Follows the server's advice until the job has ended, and returns the texts of the result."""
    result = (await asyncio.wait_for(client.call_tool(tool, arguments), 60)).model_dump(by_alias=True)
    texts = [part["text"] for part in result["content"]]
    if again := re.search(r"Call \w+ with ({.*})", texts[0]):
        return await call(client, tool, fails, **json.loads(again[1]))
    assert result["isError"] == fails, (tool, arguments, texts)
    return texts


async def report(client, tool, **arguments):
    return json.loads((await call(client, tool, **arguments))[0])


async def same(client):
    reports = [await report(client, "fix", check=CHECK),
               await report(client, "fix", check=CHECK, prompt="Refuse a negative price.", candidates=1, protect=["invoices/"], setup="true",
                            timeout="5m", tokens=9000, repairs=1, requireProof=True, patchReview=False),
               await report(client, "extract", paths=["invoices"], fields="payer, lines[](part, amount:number)")]
    print(*(one["task"] for one in reports))


async def patches(client):
    verdict, patch, _ = await call(client, "fix", check=CHECK, candidates=1)
    assert json.loads(verdict)["proof"]["proven"] and "+    return price * quantity" in patch
    assert "price + quantity" in Path("cart.py").read_text()
    slow = {"check": "sleep 3; " + CHECK, "candidates": 1, "wait_seconds": 0}
    first = (await client.call_tool("fix", slow)).content[0].text
    applied = await report(client, "fix", apply=True, **slow)
    assert applied["task"] in first, "the same call has paid for a second task"
    assert (applied["applied"], applied["files"]) == (True, ["cart.py"]), applied
    subprocess.run(CHECK.split(), check=True)
    assert (await report(client, "fix", task=json.loads(verdict)["task"], apply=True))["applied"], "the files have the same patch already"
    nothing = await report(client, "fix", check=CHECK)
    assert nothing["outcome"] == "NothingToFix" and "usage" not in nothing, nothing
    unchanged = await report(client, "fix", check=CHECK, prompt="SAY I give up.")
    assert (unchanged["outcome"], unchanged["answer"]) == ("NoChanges", "I give up."), unchanged
    Path("other").mkdir()
    async with connected("other") as other:
        assert "has got the files of" in " ".join(await call(other, "fix", True, task=applied["task"], apply=True))


async def tables(client):
    table = await report(client, "extract", paths=["invoices/*"], fields=FIELDS, output="invoices.xlsx", wait_seconds=0)
    assert (table["rowCount"], table["toCheckCount"], table["failedCount"]) == (6, 1, 0) and zipfile.is_zipfile("invoices.xlsx"), table
    assert table["firstProblems"] == [{"item": "invoices/birkenfeld-hosting.pdf", "status": "toCheck", "toCheck": ["amount"]}], table
    assert "Marlow & Finch Books,1260," in (await call(client, "extract", task=table["task"]))[1]
    assert "usage" not in await report(client, "extract", paths=["invoices"], fields=FIELDS)
    Path("stack.txt").write_text("Ulm and Kiel\n")
    records = await report(client, "extract", paths=["stack.txt"], fields="town", split=True,
                           prompt='SAY {"records": [{"town": "Ulm"}, {"town": "Kiel"}]}')
    assert records["rowCount"] == 2, records
    bills = await report(client, "extract", paths=["stack.txt"], fields="net:number, total:number", rules=["net*1.19=total"],
                         prompt='SAY {"net": 100, "total": 100}')
    assert bills["rules"] == {"stated": ["net * 1.19 = total"], "found": []}, bills
    await parts(client)
    return table["task"]


async def parts(client):
    """The names of so many duplicates do not fit one task."""
    Path("copies").mkdir()
    for number in range(1000):
        Path("copies", f"{number:0200}.txt").write_text("Ulm\n")
    table = await report(client, "extract", paths=["copies"], fields="town", prompt='SAY {"town": "Ulm"}', output="copies.csv")
    assert table["task"].endswith("-1") and (await report(client, "result", task=table["task"]))["rowCount"] == 1000, table


async def limits(client, table):
    Path("../private.txt").write_text("secret")
    Path("../private.csv").write_text("item,phase,error\n")
    Path("mine.csv").write_text("a\n1\n")
    Path(".git").mkdir()
    for link, target in ("up", ".."), ("link.csv", "../private.csv"), ("dangling.csv", "../new.csv"):
        os.symlink(target, link)
    for path in "../private.txt", "../*.txt", "up", "up/*.txt", "link.csv", str(Path("../private.txt").resolve()), "-":
        assert (await call(client, "extract", True, paths=[path], fields="a"))[0].startswith("swarm: paths: ")
    for output in "../new.csv", "up/new.csv", "link.csv", "dangling.csv", "mine.csv", "invoices.xlsx", ".git/new.csv":
        assert (await call(client, "extract", True, task=table, output=output))[0].startswith("swarm: output: ")
    assert sorted(os.listdir("..")) == ["private.csv", "private.txt", "project"] and Path("../private.txt").read_text() == "secret"
    assert (Path("../private.csv").read_text(), Path("mine.csv").read_text()) == ("item,phase,error\n", "a\n1\n")
    await call(client, "fix", True, task=table, apply=True)
    for tool, arguments in ("fix", {"check": CHECK}), ("extract", {"paths": ["mine.csv"], "prompt": "Go."}), ("submit", {"prompt": "Go."}):
        assert "no language model 'openai/other'" in "".join(await call(client, tool, True, models=["openai/other"], **arguments))
    # A dash must not make the server read its own protocol.
    assert (await report(client, "extract", paths=["mine.csv"], prompt="-"))["rowCount"] == 1


async def budgets(client):
    for tool, arguments, tokens in (("submit", {"prompt": "SAY Yes."}, 1_000_000), ("ask_jury", {"question": "SAY Yes."}, 3_000_000),
                                    ("submit", {"script": "true", "tokens": 7}, 7)):
        task = re.search(r"mcp-\w+", " ".join(await call(client, tool, **arguments)))[0]
        assert json.loads(subprocess.check_output(["swarm", "get", "swarmtask", task, "-o", "json"]))["spec"]["budget"] == {"tokens": tokens}
    endless = 'CALL shell {"command": "date +%N"}'
    assert "BudgetSpent" in " ".join(await call(client, "submit", True, prompt=endless, shell=True, tokens=300))


async def main():
    async with connected(".") as client:
        if sys.argv[1] == "same":
            await same(client)
        else:
            await patches(client)
            await limits(client, await tables(client))
            await budgets(client)
            print("the jobs work")


asyncio.run(main())
