"""The job that turns documents into a table."""

import json
import os
import tempfile
import warnings
from collections.abc import Iterable, Mapping
from dataclasses import dataclass
from datetime import date
from decimal import Decimal
from pathlib import Path
from typing import Any, Literal

from . import _sources
from ._command import Command, Progress
from ._errors import ItemsFailed, SwarmError, SwarmWarning, TaskFailed
from ._files import StrPath


@dataclass(frozen=True)
class _Origin:
    """The task of a table. `paths` has the JSON pointer of each column of the answers, with a star in place of each index."""

    command: Command
    task: str
    paths: Mapping[str, str]

    def store(self, lines: Iterable[Mapping[str, Any]]) -> None:
        text = "".join(json.dumps(line, default=_plain, allow_nan=False) + "\n" for line in lines)
        ending = self.command.run("task correct", ["--from=-", "--json", "--", self.task], text=text, progress=lambda _: None)
        if ending.exit_code != 0:
            raise SwarmError(ending.messages)
        for warning in json.loads(ending.output)["warnings"]:
            warnings.warn(warning, SwarmWarning, stacklevel=3)


def _plain(value: object) -> str:
    if isinstance(value, Decimal):
        return format(value, "f")
    if isinstance(value, date):
        return value.isoformat()
    raise TypeError(f"a cell cannot have a value of the type {type(value).__name__}")


class Row(dict[str, Any]):
    """The cells of one row, by the names of their columns.

    `to_check` names the columns with a value that is not in the document. `sources` says for each column where its values were looked up.
    `status` is None without a look-up, and `error` is None unless the row's item has failed.
    """

    def __init__(self, row: Mapping[str, Any], origin: _Origin | None = None) -> None:
        super().__init__(row["cells"])
        self.item: str = row["item"]
        self.error: str | None = row.get("error")
        self.status: Literal["found", "toCheck", "notChecked"] | None = row.get("status")
        self.to_check: list[str] = row["toCheck"]
        self.sources = {column: [_sources.source(one) for one in found] for column, found in row["sources"].items()}
        self._origin = origin
        self._element: dict[str, str] = {"row": row["pointer"], "element": row["element"]} if "pointer" in row else {}

    def correct(self, values: Mapping[str, object] | None = None, /, **columns: object) -> None:
        """Stores the right values of some columns. They win over the model in all your later tables with this document or input row.

        Raises KeyError for a column that is not from the answers, and SwarmError if nothing was stored.
        """
        given = {**(values or {}), **columns}
        pointers = self._pointers()
        for column in given.keys() - pointers.keys():
            raise KeyError(f"{column} cannot be corrected in this row; choose among {', '.join(pointers)}")
        self._task().store([{"item": self.item, **self._element, "values": {pointers[column]: value for column, value in given.items()}}])
        self.update(given)
        self._settle(given)

    def confirm(self) -> None:
        """Stores that the values of this row are right, so that later tables have them without marks."""
        self._task().store([self._confirmation()])
        self._settle(self._pointers())

    def _task(self) -> _Origin:
        if self._origin is None:
            raise SwarmError("only the rows of Swarm.extract can be corrected, and the command swarm must be of the same release")
        return self._origin

    def _confirmation(self) -> dict[str, Any]:
        return {"item": self.item, **self._element, "confirm": list(self._pointers().values())}

    def _pointers(self) -> dict[str, str]:
        """The row of an empty list has no element, and so no pointer for its columns."""
        own = self._element.get("row", "").split("/")
        paths = {column: path.split("/") for column, path in self._task().paths.items()}
        return {column: "/".join(own[at] if step == "*" else step for at, step in enumerate(steps))
                for column, steps in paths.items() if "*" not in steps[len(own):]}

    def _settle(self, columns: Iterable[str]) -> None:
        """`status` stays, because the item may be to check for a reason that no cell shows."""
        for column in columns:
            self.sources[column] = [_sources.Source(found=True, confirmed=True)]
        self.to_check = [column for column in self.to_check if not all(source.found for source in self.sources[column])]


class Table(list[Row]):
    """The rows of `Swarm.extract`. `task` is the name of its SwarmTask, and `reused` counts the items that were not paid for again.

    `rules` has the sums that were checked: those that were stated, and those that the table shows.
    """

    def __init__(self, report: Mapping[str, Any], command: Command | None = None) -> None:
        origin = _Origin(command, report["task"], report["paths"]) if command and "paths" in report else None
        super().__init__(Row(row, origin) for row in report["rows"])
        self.task: str = report["task"]
        self.reused: int = report.get("reuse", {}).get("reused", 0)
        self.usage: dict[str, Any] = report.get("usage", {})
        self.warnings: list[str] = report["warnings"]
        self.rules: list[str] = [rule for origin in ("stated", "found") for rule in report.get("rules", {}).get(origin, [])]

    @property
    def to_check(self) -> list[Row]:
        """The rows with a value that is not in their document, or that breaks a rule."""
        return [row for row in self if row.status == "toCheck"]

    def confirm(self, rows: Iterable[Row] | None = None) -> None:
        """Confirms many rows of this table at once, which is much faster than one by one. Default: all that have not failed."""
        chosen = [row for row in self if row.error is None] if rows is None else list(rows)
        if any(row._task().task != self.task for row in chosen):
            raise ValueError(f"a row is not from the table of {self.task}")
        if chosen:
            chosen[0]._task().store(row._confirmation() for row in chosen)
        for row in chosen:
            row._settle(row._pointers())


def run(command: Command, paths: list[StrPath], answer: dict[str, Any] | None, values: Mapping[str, object], prompt: str | None,
        progress: Progress) -> Table:
    if not paths:
        raise TypeError("extract needs at least one file, folder or pattern")
    # A dash alone would be standard input.
    inputs = ["./-" if os.fspath(path) == "-" else os.fspath(path) for path in paths]
    with tempfile.TemporaryDirectory() as temporary:
        schema = Path(temporary, "answer.json")
        schema.write_text(json.dumps(answer))
        report, _ = command.job("extract", {**values, "answer": None if answer is None else schema}, inputs, prompt=prompt, progress=progress)
    table = Table(report, command)
    errors = {index: row.error for index, row in enumerate(table) if row.error is not None}
    if errors and report["phase"] != "Cancelled":
        raise ItemsFailed(table, errors, lambda index: table[index].item)
    if report["phase"] != "Completed":
        raise TaskFailed(report, table.task)
    return table
