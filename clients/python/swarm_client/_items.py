"""Turns the items of `map` into tasks. An item that is too long for a task travels as an input file."""

import shlex
import sys
from collections.abc import Callable, Iterator
from dataclasses import dataclass
from itertools import islice
from typing import Any

from ._errors import ItemsFailed, SwarmError, TaskFailed
from ._task import Approver, Task, say_that_it_goes_on

LONGEST_ITEM = 253
#: A task holds 64 MiB of results, 64 KiB for each of these items.
MOST_ITEMS = 1_000
#: Each run of a script unpacks all files of its task.
MOST_FILES_OF_SCRIPT = 50
MOST_CHARACTERS = 8 << 20
#: The ledger keeps an ended task only for a while, so only a few are submitted before their results are read.
TASKS_AHEAD = 4

FROM_FILE = """\
exec <"$ITEM"; file=$ITEM; unset ITEM
[ $(($(wc -c <"$file"))) -gt 100000 ] || { IFS= read -rd '' ITEM <"$file"; export ITEM; }
"$TMPDIR/script"
"""


@dataclass(frozen=True)
class Batch:
    text: str
    items: list[str]
    files: dict[str, bytes]


def batches(text: str, is_prompt: bool, items: list[str]) -> Iterator[Batch]:
    as_files = not all(0 < len(item) <= LONGEST_ITEM and item.isprintable() for item in items)
    if not is_prompt:
        script = shlex.quote(text if text.startswith("#!") else f"#!/usr/bin/env bash\n{text}")
        text = f'printf %s {script} >"$TMPDIR/script"; chmod +x "$TMPDIR/script"\n'
        text += FROM_FILE if as_files else 'printf %s "$ITEM" | "$TMPDIR/script"\n'
    for part in split(items, MOST_FILES_OF_SCRIPT if as_files and not is_prompt else MOST_ITEMS):
        files = {f"swarm-items/{index}.txt": item.encode() for index, item in part.items() if as_files}
        yield Batch(text, list(files or part.values()), files)


def split(items: list[str], most: int) -> Iterator[dict[int, str]]:
    part: dict[int, str] = {}
    size = 0
    for index, item in enumerate(items):
        part[index] = item
        size += len(item)
        if len(part) == most or size > MOST_CHARACTERS or index == len(items) - 1:
            yield part
            part, size = {}, 0


def collect(tasks: Iterator[Task], parse: Callable[[str], Any], progress: Callable[[int], object], on_approval: Approver | None) -> list[Any]:
    results: list[Any] = []
    errors: dict[int, str] = {}
    submitted = list(islice(tasks, TASKS_AHEAD))
    while submitted:
        task = submitted.pop(0)
        try:
            for status in task.watch(on_approval):
                progress(len(results) + int(status["subtasks"][0]["done"].split("/")[0]))
        except KeyboardInterrupt:
            for waiting in submitted:
                say_that_it_goes_on(waiting)
            raise
        for item in task.items():
            try:
                if item["phase"] != "Completed":
                    raise SwarmError(item.get("message", item["phase"]))
                results.append(parse(task.whole_result(item)))
            except (SwarmError, ValueError) as error:
                errors[len(results)] = f"{error} (task {task.uid})"
                results.append(None)
        if status["phase"] != "Completed" and not errors:
            raise TaskFailed(status)
        submitted += islice(tasks, 1)
    if errors:
        raise ItemsFailed(results, errors)
    return results


def show_progress(done: int, total: int) -> None:
    if sys.stderr.isatty() or "ipykernel" in sys.modules:
        print(f"\r{done} of {total} items", end="\n" if done == total else "", file=sys.stderr, flush=True)
