"""Gives map the items that people have. The provider answers "Invoice of N € for NAME.", and a line that begins with SAY."""
import json
import os
import subprocess
import warnings
from functools import partial
from pathlib import Path

import numpy
import pandas
from pydantic import BaseModel
from swarm_client import ItemsFailed, Swarm, SwarmError


class Invoice(BaseModel):
    payer: str
    amount: float


def failure(*arguments, **options):
    try:
        raise AssertionError(each(*arguments, **options))
    except ItemsFailed as error:
        return error


swarm = Swarm()
each = partial(swarm.map, name="items")

table = pandas.DataFrame({"day": pandas.to_datetime(["2026-01-02", None]), "size": [numpy.nan, 1.5], "text": ["a\0b", "\x1b"]})
assert list(map(json.loads, each(table, script="cat", parallelism=2))) == [
    {"day": "2026-01-02T00:00:00", "size": None, "text": "a\0b"}, {"day": None, "size": 1.5, "text": "\x1b"}]
assert each([numpy.int64(3), numpy.arange(2), numpy.float32("nan")], script="cat") == ["3", "[0, 1]", "null"]
assert each(["a\0b"], script="wc -c") == ["3"]
assert each(["a"], prompt='SAY Here they are: [{"payer": "a", "amount": 1}]', answer=list[Invoice]) == [[Invoice(payer="a", amount=1)]]

Path("rules.md").write_text("Be brief.")
assert "Be brief." in each(["two\nlines"], prompt='CALL read_file {"path": "rules.md"}\nSAY LAST', inputs=["rules.md"])[0]
Path("1\u202f.txt").write_text("Invoice of 1 € for Zoë.")
Path("2.txt").write_text("Invoice of 2 € for Plzeň.", "cp1250")  # These bytes fit several encodings, which gives a warning.
Path("3.txt").write_bytes(b"PK\3\4\0")
for inputs in (), ".":
    error = failure(sorted(Path().glob("*.txt")), prompt="Who?", answer=Invoice, inputs=inputs)
    assert [one and one.amount for one in error.results] == [1, 2, None] and "--tool shell" in error.errors[2], error.errors
    assert list(error.results.warnings) == [1], error.results.warnings

with warnings.catch_warnings(record=True) as caught:
    each(["2.txt"], prompt="SAY yes")
assert "pathlib.Path" in str(caught[0].message)
assert each(["a"], prompt='SAY "Müller"', answer={"type": "string", "pattern": r"^\w+$"}) == ["Müller"]

for size, reused in (1, 0), (2, 2):
    Path("3.txt").write_text("x" * size)
    sizes = each(sorted(Path().glob("*.txt")), script='wc -c <"$ITEM"', inputs=".", reuse="sizes")
    assert (sizes[2], sizes.reused) == (str(size), reused)

# Two items write one path. A later step replaces, changes and deletes only what it has got.
task = swarm.submit("echo last >out/base; echo more >>out/n~each.0.txt; rm out/n~each.1.txt", artifacts=["out"], subtasks=[
    {"name": "each", "items": ["a", "b", "c"], "task": "mkdir out; echo $ITEM >out/n.txt; echo same >out/style; echo first >out/base"}])
task.result()
assert {file.name: file.read_text() for file in task.download("got")} == {
    "base": "last\n", "n~each.0.txt": "a\nmore\n", "n~each.2.txt": "c\n", "style": "same\n"}

# A call takes 110 tokens, so the budget ends in the second task.
error = failure(range(1_200), prompt="SAY yes", budget={"tokens": 110 * 1_010})
assert 1_000 < error.results.count("yes") < 1_060 and "budget" in error.errors[1_199], (error.results.count("yes"), error)

subprocess.run("""git init -q project; cd project; touch .env.example .env private notes tracked.log; git add .env.example tracked.log
    echo '*.log' >.gitignore; mkdir ../git; echo private >../git/ignore""", shell=True, check=True)
os.environ["XDG_CONFIG_HOME"] = os.getcwd()
Path("project/.swarmignore").write_text("notes\r\n", "utf-16")
with warnings.catch_warnings(record=True) as caught:
    assert swarm.run("LC_ALL=C ls -A project", inputs="project", borrow=False).split() == [".env.example", ".gitignore", ".swarmignore"]
assert "tracked.log" in str(caught[0].message)

Path("unmarked").mkdir()
Path("unmarked/.swarmignore").write_text("notes\r\n", "utf-16-le")
try:
    listing = swarm.run("ls -A unmarked", inputs="unmarked", borrow=False)
except ValueError as unreadable:
    listing = str(unreadable)
assert "without a byte-order mark" in listing, listing

os.environ["SHOP_REGION"] = "north-east"
on_cluster = not subprocess.check_output(["swarm", "task", "borrow", "--input=project"], stderr=subprocess.DEVNULL)
try:
    borrowed = swarm.run("test -e project/.env && echo ${#SHOP_REGION}", inputs="project", borrow_paths="project/.env", env=["SHOP_REGION"])
except SwarmError as refusal:
    borrowed = str(refusal)
assert "need a local swarm" in borrowed if on_cluster else borrowed.strip() == "10", borrowed
print("the items work")
