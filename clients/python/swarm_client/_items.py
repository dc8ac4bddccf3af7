"""Divides the items of `map` among tasks, and collects their results."""

import os
import sys
import warnings
from collections.abc import Callable, Iterable, Iterator
from dataclasses import dataclass, field
from pathlib import Path, PurePath
from typing import Any, TypeVar

from . import _values
from ._errors import ItemsFailed, SwarmError, SwarmWarning, TaskFailed
from ._task import Approver, Task, say_that_it_goes_on

LONGEST_NAME = 253
LONGEST_PROMPT_BYTES = 1 << 20
#: A task holds 64 MiB of results, 64 KiB for each of these items.
MOST_ITEMS = 1_000
#: An upload holds 64 MiB.
MOST_BYTES = 60 << 20
#: The ledger keeps an ended task only for a while, so only a few are submitted before their results are read.
TASKS_AHEAD = 4
KEPT = "; the answer fits the JSON Schema, so reuse keeps it. For a new one, run this item without reuse"

T = TypeVar("T")


class Results(list[T]):
    """The results of `map`. `warnings` has what was cut or guessed, by the item's index, and `reused` counts the stored results."""

    def __init__(self, results: Iterable[T] = ()) -> None:
        super().__init__(results)
        self.warnings: dict[int, list[str]] = {}
        self.reused = 0


@dataclass(frozen=True)
class Item:
    """`text` is the path of the `file` in the step's folder, if it brings one."""

    text: str
    file: Path | None = None

    def size(self) -> int:
        return self.file.stat().st_size if self.file else len(self.text.encode())


@dataclass(frozen=True)
class Batch:
    """The items of one task, and the entries of its upload `each.data`."""

    names: list[str]
    data: dict[str, Path | bytes] = field(default_factory=dict)


def read(values: Iterable[object], is_prompt: bool, reuses: bool, inputs: dict[str, Path]) -> list[Item]:
    """Refuses what cannot work, before anything is paid for. With reuse, the file of an item leaves the `inputs` that all share."""
    items = [of_path(value, {} if reuses else inputs) if (is_prompt or reuses) and isinstance(value, PurePath) else Item(_values.text(value))
             for value in _values.rows(values)]
    for index, item in enumerate(items):
        if reuses and inputs.get(item.text, "") == item.file:
            del inputs[item.text]
        most = LONGEST_PROMPT_BYTES if is_prompt and not item.file else MOST_BYTES
        if item.size() > most:
            raise SwarmError(f"item {index} has more than {most >> 20} MiB; split it")
    return items


def of_path(given: PurePath, inputs: dict[str, Path]) -> Item:
    path = Path(os.path.abspath(given))
    if given.as_posix() in inputs or path.is_dir():
        return Item(given.as_posix())
    return Item(path.relative_to(Path.cwd()).as_posix() if path.is_relative_to(Path.cwd()) else path.name, path.resolve(strict=True))


def batches(items: list[Item]) -> Iterator[Batch]:
    part: dict[str, Item] = {}
    size = 0
    for index, item in enumerate(items):
        if len(part) == MOST_ITEMS or size + item.size() > MOST_BYTES:
            yield batch(part)
            part, size = {}, 0
        part[str(index)] = item
        size += item.size()
    if part:
        yield batch(part)


def batch(items: dict[str, Item]) -> Batch:
    """Short texts need no upload, and so no shared memory."""
    if all(not item.file and 0 < len(item.text) <= LONGEST_NAME and item.text.isprintable() for item in items.values()):
        return Batch([item.text for item in items.values()])
    return Batch(list(items), {f"files/{name}/{item.text}" if item.file else f"items/{name}": item.file or item.text.encode()
                               for name, item in items.items()})


@dataclass
class Job:
    """One call of `map`. `submit` takes a batch, its number, and the tokens that are left of the budget."""

    submit: Callable[[Batch, int, int | None], Task]
    parse: Callable[[str], Any]
    progress: Callable[[int], object]
    on_approval: Approver | None
    tokens: int | None
    results: Results[Any] = field(default_factory=Results)
    errors: dict[int, str] = field(default_factory=dict)

    def run(self, items: list[Item], one_at_a_time: bool) -> Results[Any]:
        running: list[Task] = []
        try:
            for number, part in enumerate(batches(items)):
                running.append(self.submit(part, number, self.tokens))
                if one_at_a_time or self.tokens is not None or len(running) == TASKS_AHEAD:
                    self._collect(running.pop(0))
            while running:
                self._collect(running.pop(0))
        except KeyboardInterrupt:
            for task in running:
                say_that_it_goes_on(task)
            raise
        if self.results.warnings:
            index, texts = next(iter(self.results.warnings.items()))
            warnings.warn(f"{len(self.results.warnings)} of {len(items)} items have a warning in the results' attribute warnings; "
                          f"item {index}: {texts[0]}", SwarmWarning, stacklevel=3)
        if self.errors:
            raise ItemsFailed(self.results, self.errors)
        return self.results

    def _collect(self, task: Task) -> None:
        for status in task.watch(self.on_approval):
            self.progress(len(self.results) + int(status["subtasks"][0]["done"].split("/")[0]))
        for item in task.items():
            if item.get("warnings"):
                self.results.warnings[len(self.results)] = item["warnings"]
            try:
                if item["phase"] != "Completed":
                    raise SwarmError(item.get("message") or status.get("message", item["phase"]))
                self.results.append(self.parse(task.whole_result(item)))
            except (SwarmError, ValueError) as error:
                self.errors[len(self.results)] = f"{error} (task {task.uid})" + KEPT * (isinstance(error, ValueError) and "reuse" in status)
                self.results.append(None)
        if status["phase"] != "Completed" and not self.errors:
            raise TaskFailed(status)
        self.results.reused += status.get("reuse", {}).get("reused", 0)
        if self.tokens is not None and "usage" in status:
            self.tokens = max(0, self.tokens - status["usage"]["inputTokens"] - status["usage"]["outputTokens"])


def show_progress(done: int, total: int) -> None:
    if sys.stderr.isatty() or "ipykernel" in sys.modules:
        print(f"\r{done} of {total} items", end="\n" if done == total else "", file=sys.stderr, flush=True)
