"""Runs both jobs from Python, in a folder with examples/shop and examples/invoices. The arguments are `same`, or `jobs` and the guide."""
import json
import re
import shutil
import subprocess
import sys
import warnings
import zipfile
from datetime import date
from decimal import Decimal
from pathlib import Path

from pydantic import BaseModel
from swarm_client import ItemsFailed, NotApplied, Swarm, SwarmError, SwarmWarning, TaskFailed

CHECK = "python3 -m unittest"
swarm = Swarm()


def raised(kind, call, *arguments, **options):
    try:
        sys.exit(f"no error: {call(*arguments, **options)}")
    except kind as error:
        return error


def same():
    print(swarm.fix(CHECK).task,
          swarm.fix(CHECK, prompt="Refuse a negative price.", candidates=1, protect="invoices/", setup="true", timeout="5m", tokens=9000,
                    repairs=1, require_proof=True, patch_review=False).task,
          swarm.extract("invoices", ["payer", "lines[](part, amount:number)"]).task)


def the_guide_works(guide):
    page = {}
    *blocks, correction = re.findall(r"```python job\n(.*?)```", Path(guide).read_text(), re.S)
    for block in blocks:
        exec(block, page)
    fix, table = page["fix"], page["table"]
    assert (fix.outcome, fix.proof.reason, fix.files, fix.applied) == ("Patch", "CheckFailedBefore", ["cart.py"], True), fix
    assert fix.proof.review == "Accepted", fix
    assert "+    return price * quantity\n" in fix.patch and "multiplies" in fix.answer and fix.usage["calls"] > 0, fix
    subprocess.run(CHECK.split(), cwd="shop", check=True)
    assert len(table) == 6 and zipfile.is_zipfile("invoices.xlsx")
    assert [(row.item, row.to_check, row["amount"]) for row in table.to_check] == [("invoices/birkenfeld-hosting.pdf", ["amount"], 1483)]
    assert table.to_check[0].sources["payer"][0].page == 1
    try:
        exec(correction, page)
        assert (page["row"]["amount"], page["row"].to_check) == (1438, [])
    finally:
        # Other tests read the same invoices under the same name.
        subprocess.run(["swarm", "task", "correct", table.task, "--from", "-"], check=True, text=True,
                       input="".join(json.dumps({"item": row.item, "undo": True}) + "\n" for row in table))


def patches():
    nothing = swarm.fix(CHECK, folder="shop", apply=True)
    assert (nothing.outcome, nothing.patch, nothing.usage, nothing.applied, nothing.proven) == ("NothingToFix", "", {}, False, False), nothing

    Path("old.txt").write_bytes(b"caf\xe9\r\n")
    with warnings.catch_warnings(record=True) as caught:
        warnings.simplefilter("always", SwarmWarning)
        fix = swarm.fix("true", prompt='CALL shell {"command": "echo new >>old.txt"}\nSAY --Done.', candidates=1)
    assert not fix.proven and fix.proof.message in [str(one.message) for one in caught], caught
    assert b" caf\xe9\r\n+new\n" in fix.patch.encode(errors="surrogateescape") and not fix.applied
    Path("old.txt").write_text("mine\n")
    assert "old.txt" in str(raised(NotApplied, fix.apply)) and Path("old.txt").read_text() == "mine\n"

    def edit(line):
        if line.startswith("task: "):
            Path("cart.py").write_text("mine\n")
    assert raised(NotApplied, swarm.fix, CHECK, candidates=1, apply=True, progress=edit).fix.proven
    assert Path("cart.py").read_text() == "mine\n"

    assert raised(TaskFailed, swarm.fix, "false", prompt="SAY I give up.", candidates=1).reason == "Undecided"
    unchanged = swarm.fix("true", prompt="SAY I give up.", apply=True)
    assert (unchanged.outcome, unchanged.answer, unchanged.patch, unchanged.applied) == ("NoChanges", "I give up.", "", False), unchanged
    assert "--candidates" in str(raised(SwarmError, swarm.fix, CHECK, candidates=0))
    assert "KUBECONFIG" in str(raised(SwarmError, Swarm(url="http://127.0.0.1:1", token="unused").fix, CHECK))


def tables():
    class Answer(BaseModel):
        happy: bool

    Path("-rows.csv").write_text("zip,error\n01067,none\n")
    assert swarm.extract(Path("-rows.csv"), Answer, prompt='SAY {"happy": true}')[0].items() >= {"zip": "01067", "error": "none", "happy": True}.items()

    records = swarm.extract("-rows.csv", "town", split=True, prompt='SAY {"records": [{"town": "Ulm"}, {"town": "Kiel"}]}')
    assert [(row["record"], row["town"]) for row in records] == [(1, "Ulm"), (2, "Kiel")], records

    bills = swarm.extract("-rows.csv", "net:number, total:number", rules="net*1.19=total", prompt='SAY {"net": 100, "total": 100}')
    assert (bills.rules, bills.to_check[0].to_check) == (["net * 1.19 = total"], ["total"]), bills

    Path("invoices/broken.pdf").write_text("%PDF-1.7 and nothing else")
    Path("invoices/empty.txt").touch()
    failure = raised(ItemsFailed, swarm.extract, ["invoices"], "payer, amount:number, due:date")
    assert [failure.results[index].item for index in failure.errors] == ["invoices/broken.pdf"]
    assert failure.results.reused == 6 and any("empty.txt" in text for text in failure.results.warnings)


def corrections():
    def table():
        return swarm.extract("sums.csv", "due:date, lines[](part, price:number)", sources=True,
                             prompt='SAY {"due": null, "lines": [{"part": "apples", "price": 3}, {"part": "pears", "price": 4}]}')

    Path("sums.csv").write_text("text\napples 3 and pears 4.50\n")
    first = table()
    assert first[1].to_check == ["lines.price"], vars(first[1])
    first[1].correct({"lines.price": Decimal("4.50")}, due=date(2030, 1, 31))
    assert (first[1]["lines.price"], first[1].to_check) == (Decimal("4.50"), [])
    assert "choose among due" in str(raised(KeyError, first[0].correct, text="other"))
    first.confirm()

    again = table()
    assert [(row["due"], row["lines.price"]) for row in again] == [("2030-01-31", 3), ("2030-01-31", 4.5)] and not again.to_check, again
    assert again[1].sources["lines.price"][0].was == 4 and again[0].sources["lines.part"][0].confirmed


def models():
    def refusal(kind, **options):
        return str(raised(kind, swarm.extract, "invoices", "payer", **options))

    Path("one.csv").write_text("zip\n01067\n")
    assert swarm.extract("one.csv", "happy:boolean", prompt='SAY {"happy": true}', model=["scripted"])[0]["happy"]
    assert "no language model 'second'" in refusal(SwarmError, model=["scripted", "second"])
    assert "no language model 'first'" in refusal(SwarmError, model=["first", "second"], endpoint=[None, "http://127.0.0.1:1"])
    assert "1 values for 2 models" in refusal(ValueError, model=["first", "second"], endpoint=[None])
    assert "several providers" in refusal(ValueError, model=["openai/first", "anthropic/second"], key_env="KEY")


if sys.argv[1] == "same":
    same()
else:
    shutil.copytree(".", "shop", ignore=shutil.ignore_patterns("invoices"))
    the_guide_works(sys.argv[2])
    patches()
    models()
    tables()
    corrections()
    print("the jobs work")
