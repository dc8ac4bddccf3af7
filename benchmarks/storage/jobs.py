"""Runs the two jobs on a local swarm with a scripted provider, for the checks of its storage."""
import json
import os
import re
import shutil
import subprocess
import sys
import time
import uuid
from collections.abc import Callable, Iterator
from contextlib import contextmanager
from dataclasses import dataclass, field
from pathlib import Path

sys.path.append(str(Path(__file__).resolve().parents[1] / "fix"))
from programs import CHECKOUT, Stop
from provider import Reply, Request, follow, serving

__all__ = ["TIMED_OUT", "TIMEOUT_SECONDS", "Jobs", "Ran", "Stop", "provided"]

CHECK = "python3 -B -m unittest"
COMMANDS = ["cat cart.py", "perl -pi -e 's/[+]/*/' cart.py", CHECK]
DOCUMENTS = 12
TIMEOUT_SECONDS = 300
TIMED_OUT = -1


@dataclass(frozen=True)
class Ran:
    code: int
    out: str
    err: str
    seconds: float

    def ok(self) -> "Ran":
        if self.code:
            raise Stop(f"A command has ended with {self.code}:\n{self.out}{self.err}")
        return self


@dataclass
class Jobs:
    """Each run has new inputs, so that nothing is reused. The provider calls before_answer with the number of the run's call."""

    program: str
    folder: Path
    data: Path
    url: str = ""
    calls: int = 0
    before_answer: Callable[[int], None] = field(default=lambda call: None)

    def answer(self, request: Request) -> Reply:
        self.calls += 1
        self.before_answer(self.calls)
        return Reply(json.dumps({"total": "7"})) if "Invoice number" in request.text else follow(COMMANDS, request)

    def swarm(self, *arguments: str, folder: Path | None = None) -> Ran:
        begin = time.monotonic()
        variables = os.environ | {"XDG_STATE_HOME": str(self.folder / "state"), "KUBECONFIG": "", "CI": ""}
        try:
            ran = subprocess.run([self.program, *arguments, "--data-dir", self.data], cwd=folder or self.folder, env=variables,
                                 stdin=subprocess.DEVNULL, capture_output=True, text=True, timeout=TIMEOUT_SECONDS, check=False)
            return Ran(ran.returncode, ran.stdout, ran.stderr, time.monotonic() - begin)
        except subprocess.TimeoutExpired as e:
            return Ran(TIMED_OUT, "", (e.stderr or b"").decode(errors="replace"), TIMEOUT_SECONDS)

    def job(self, inputs: Path, *arguments: str) -> Ran:
        self.calls = 0
        try:
            return self.swarm(*arguments, "--model", "m", "--endpoint", self.url, folder=inputs)
        finally:
            shutil.rmtree(inputs)

    def fix(self, megabytes: int) -> Ran:
        shop = shutil.copytree(CHECKOUT / "examples" / "shop", self.folder / "shop", ignore=shutil.ignore_patterns("__pycache__"))
        (shop / "data.bin").write_bytes(os.urandom(megabytes * 1_000_000))
        return self.job(shop, "fix", CHECK)

    def extract(self) -> Ran:
        documents = self.folder / "documents"
        documents.mkdir()
        for number in range(DOCUMENTS):
            (documents / f"{number}.txt").write_text(f"Invoice number {uuid.uuid4()}\nTotal: 7\n")
        return self.job(documents, "extract", ".", "--fields", "total", "--yes")

    def results(self) -> dict[str, str]:
        """The patches and the tables of the completed jobs, by the names of their tasks."""
        tasks = json.loads(self.swarm("get", "swarmtasks", "-o", "json").ok().out)["items"]
        return {name: self.result(name) for task in tasks if task.get("status", {}).get("phase") == "Completed"
                for name in [task["metadata"]["name"]]}

    def result(self, task: str) -> str:
        return self.swarm("task", "diff" if task.startswith("fix-") else "items", task).ok().out

    def require(self, results: dict[str, str]) -> None:
        for task, result in results.items():
            if not result or self.result(task) != result:
                raise Stop(f"The result of {task} has changed.")

    def processes(self) -> dict[int, str]:
        """The swarm's process and its descendants, with their names."""
        listed = subprocess.check_output(["ps", "-eo", "pid,ppid,comm", "--no-headers"], text=True)
        rows = [(int(pid), int(parent), name) for pid, parent, name in re.findall(r"(\d+) +(\d+) (.*)", listed)]
        root = int((self.data / "lock").read_text())
        found = {root: "swarm"}
        while children := {pid: name for pid, parent, name in rows if parent in found and pid not in found}:
            found |= children
        return found


@contextmanager
def provided(jobs: Jobs) -> Iterator[Jobs]:
    """Serves the provider, and stops the swarm at the end."""
    with serving(["m"], jobs.answer) as jobs.url:
        try:
            yield jobs
        except Stop as e:
            sys.exit(str(e))
        finally:
            jobs.swarm("down")
