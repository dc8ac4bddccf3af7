"""Makes tables with `swarm extract` from given answers, and reads their marks."""
import json
import os
import re
import shutil
import subprocess
import tempfile
from collections.abc import Iterator, Mapping, Sequence
from contextlib import contextmanager
from dataclasses import dataclass
from pathlib import Path
from typing import Any

from corpus import Sample
from programs import LocalSwarm, Stop, end_of, logged
from provider import Reply, Request, serving
from scores import plain
from scripted import item_of

MODEL = "scripted"
#: The scripted provider counts the bytes of a picture as text, which would exhaust the default budget.
TOKENS = 1_000_000_000
MARKED, NOT_CHECKED, CLEAN = "marked", "not checked", "clean"


@dataclass(frozen=True)
class Verdict:
    """The state of a document in a table, with the columns that are to check and the table's warning."""

    state: str
    columns: list[str]
    warning: str


def verdict(rows: Sequence[dict[str, Any]]) -> Verdict:
    """A document has one row for each of its lines, and is marked if one of those rows is."""
    if failed := next((row for row in rows if "error" in row), None):
        raise Stop(f"{failed['item']} has failed: {failed['error']}")
    statuses = {row.get("status") for row in rows}
    state = MARKED if "toCheck" in statuses else CLEAN if statuses == {"found"} else NOT_CHECKED
    warnings = dict.fromkeys(row["cells"]["warning"] for row in rows if row["cells"].get("warning"))
    return Verdict(state, sorted({column for row in rows for column in row.get("toCheck", [])}), " ".join(warnings))


def dismissed(prompt: str, missing: Sequence[dict[str, Any]]) -> list[int]:
    """Returns the marks of the suspected lines that are no elements. A line that is really missing is neither supplied nor dismissed."""

    def shows(excerpt: str, element: dict[str, Any]) -> bool:
        amount = f"{abs(element['amount']):.2f}".replace(".", "")
        if amount in re.findall(r"\d+", re.sub(r"[.,]", "", excerpt)):
            return True
        return bool(element["description"]) and plain(element["description"]) in (plain(excerpt) or "")

    excerpts = re.findall(r"^\[#(\d+)]\n(.*?)(?=^\[#|^</data>)", prompt, re.MULTILINE | re.DOTALL)
    return [int(mark) for mark, excerpt in excerpts if not any(shows(excerpt, element) for element in missing)]


class Tables:
    """One swarm and one scripted model make all tables."""

    def __init__(self, swarm: LocalSwarm, folder: Path) -> None:
        self.swarm, self.folder = swarm, folder
        self.endpoint = ""
        self.count = 0
        self.answers: dict[str, dict[str, Any]] = {}
        self.right: Mapping[str, dict[str, Any]] = {}

    def reply(self, request: Request) -> Reply:
        item = item_of(request)
        answer = self.answers[item]
        if "marksWithoutElement" not in request.prompt:
            return Reply(json.dumps(answer))
        lines = self.right.get(item, answer)["lines"]
        missing = [line for line in lines if lines.count(line) > answer["lines"].count(line)] if len(lines) > len(answer["lines"]) else []
        return Reply(json.dumps({"lines": [], "marksWithoutElement": dismissed(request.prompt, missing)}))

    def make(self, samples: Sequence[Sample], fields: str, right: Mapping[str, dict[str, Any]] | None = None) -> dict[str, Verdict]:
        """Returns the verdict for each document. `right` has the right answers, by which the model knows the lines that it has left out."""
        self.answers, self.right = {sample.name: sample.answer for sample in samples}, right or {}
        self.count += 1
        documents, report, log = self.folder / "documents", self.folder / "report.json", self.folder / "log"
        shutil.rmtree(documents, ignore_errors=True)
        documents.mkdir()
        report.unlink(missing_ok=True)
        for sample in samples:
            (documents / sample.name).write_bytes(sample.content)
        # Each table has a prompt of its own, because it would otherwise get the kept answers of an earlier table.
        options = [f"--fields={fields}", f"--prompt=This is table {self.count}.", f"--model={MODEL}", f"--endpoint={self.endpoint}",
                   f"--tokens={TOKENS}"]
        # With CI=true, each command would start and stop a swarm of its own.
        logged(self.swarm.command("extract", ".", "--yes", *options, f"--report={report}"), documents, log, os.environ | {"CI": "false"})
        if not report.exists():
            raise Stop(f"swarm extract has not finished. {end_of(log)}")
        rows = json.loads(report.read_text())["rows"]
        return {sample.name: verdict([row for row in rows if row["item"] == sample.name]) for sample in samples}


@contextmanager
def tables(program: str) -> Iterator[Tables]:
    """The first table starts the swarm, so that the swarm has the defaults of the measured release."""
    if not (launcher := shutil.which(program)):
        raise Stop(f"There is no program {program}; correct --swarm.")
    with tempfile.TemporaryDirectory() as folder:
        maker = Tables(LocalSwarm(os.path.abspath(launcher), Path(folder, "swarm")), Path(folder))
        with serving([MODEL], maker.reply) as maker.endpoint:
            try:
                yield maker
            finally:
                subprocess.run(maker.swarm.command("down"), capture_output=True, check=False, start_new_session=True)
