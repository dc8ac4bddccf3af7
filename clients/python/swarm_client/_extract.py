"""The job that turns documents into a table."""

import json
import os
import tempfile
from collections.abc import Mapping
from pathlib import Path
from typing import Any, Literal

from . import _sources
from ._command import Command, Progress
from ._errors import ItemsFailed, TaskFailed
from ._files import StrPath


class Row(dict[str, Any]):
    """The cells of one row, by the names of their columns.

    `to_check` names the columns with a value that is not in the document. `sources` says for each column where its values were looked up.
    `status` is None without a look-up, and `error` is None unless the row's item has failed.
    """

    def __init__(self, row: Mapping[str, Any]) -> None:
        super().__init__(row["cells"])
        self.item: str = row["item"]
        self.error: str | None = row.get("error")
        self.status: Literal["found", "toCheck", "notChecked"] | None = row.get("status")
        self.to_check: list[str] = row["toCheck"]
        self.sources = {column: [_sources.source(one) for one in found] for column, found in row["sources"].items()}


class Table(list[Row]):
    """The rows of `Swarm.extract`. `task` is the name of its SwarmTask, and `reused` counts the items that were not paid for again."""

    def __init__(self, report: Mapping[str, Any]) -> None:
        super().__init__(map(Row, report["rows"]))
        self.task: str = report["task"]
        self.reused: int = report.get("reuse", {}).get("reused", 0)
        self.usage: dict[str, Any] = report.get("usage", {})
        self.warnings: list[str] = report["warnings"]

    @property
    def to_check(self) -> list[Row]:
        """The rows with a value that is not in their document."""
        return [row for row in self if row.status == "toCheck"]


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
    table = Table(report)
    errors = {index: row.error for index, row in enumerate(table) if row.error is not None}
    if errors and report["phase"] != "Cancelled":
        raise ItemsFailed(table, errors, lambda index: table[index].item)
    if report["phase"] != "Completed":
        raise TaskFailed(report, table.task)
    return table
