"""Runs the examples of docs/guides/python.md, and then what they do not show. Arguments: the page, and the number of texts."""
import os
import re
import sys
import time
from pathlib import Path
from unittest import mock

import httpx
import swarm_client

count = int(sys.argv[2])
Path("invoices").mkdir(exist_ok=True)
for number in range(count):
    Path(f"invoices/{number:04}.txt").write_text(f"Invoice of {number} € for Zoë.\n" + "Small print. " * 385)
page = {"__name__": "page"}
earlier = {task["uid"] for task in swarm_client.Swarm().tasks()}
first, *others = re.findall(r"```python\n(.*?)```", Path(sys.argv[1]).read_text(), re.S)
begun = time.monotonic()
exec(first, page)
print(f"{count} texts in {time.monotonic() - begun:.0f} s", file=sys.stderr)
assert [(one.payer, one.amount) for one in page["invoices"]] == [("Zoë", number) for number in range(count)]
for block in [first, *others]:
    exec(block, page)
swarm = page["swarm"]
maps = {task["uid"] for task in swarm.tasks(phase="Completed") if task["name"] == "map"}
assert len(maps - earlier) == 1, "the key has not found the first task"
assert "Filesystem" in page["answer"], page["answer"]

documents = ["", "it's\n$(two) lines", "ü" * 200_000]
assert swarm.map(documents, script="#!/usr/bin/env python3\nprint(open(0).read(), end='')") == documents
assert swarm.map(documents[:2], script='printf %s "$ITEM"') == documents[:2]
assert swarm.map([], script="ls") == []

Path("project/build").mkdir(parents=True)
for name, text in {".gitignore": "build/\n*.log", ".swarmignore": "!kept.log", ".env": "", "build/a": "", "a.log": "", "kept.log": ""}.items():
    Path("project", name).write_text(text)
os.symlink("kept.log", "project/link")
assert swarm.run("cd project; ls -A | LC_ALL=C sort; readlink link", inputs="project", borrow=False).split() == \
    [".gitignore", ".swarmignore", "kept.log", "link", "kept.log"]

fix = swarm.submit("touch fixed; echo 'test -e fixed' > test.sh", inputs="project", borrow=False, strategy="consensus",
                   consensus={"candidates": 1, "requireProof": True, "check": {"task": "[ ! -e test.sh ] || bash test.sh"}})
fix.result()
assert (fix.proof().proven, fix.proof().tests) == (True, ("test.sh",)), fix.proof()

for call, status in (lambda: swarm.run("ls", timeuot="1s"), 400), (lambda: swarm.task("none").status(), 404):
    try:
        sys.exit(f"no error: {call()}")
    except swarm_client.SwarmError as error:
        assert error.status == status, error

# A request that times out because the machine has slept for an hour is sent again.
with mock.patch("swarm_client._connection.time") as clock, mock.patch.object(httpx.Client, "send") as send:
    clock.monotonic.side_effect = 0, 3600
    send.side_effect = httpx.ReadTimeout("asleep"), httpx.Response(200, json={"phase": "Running"})
    assert swarm.task("none").status() == {"phase": "Running"}
print("the page works")
