"""Runs the programs of the benchmarks: git, a project's scripts, and a local swarm."""
import os
import re
import signal
import subprocess
import time
from collections.abc import Callable, Iterator, Mapping, Sequence
from contextlib import contextmanager, suppress
from dataclasses import dataclass
from pathlib import Path

CHECKOUT = Path(__file__).resolve().parents[2]
PEER_SETTINGS = {"MSWEA_CONFIGURED": "true", "LITELLM_TELEMETRY": "False", "DO_NOT_TRACK": "1"}


class Stop(Exception):
    """The benchmark cannot go on. The message says why."""


def output(command: Sequence[str | Path], folder: Path, variables: Mapping[str, str] | None = None) -> bytes:
    ran = subprocess.run(command, cwd=folder, env=variables, stdin=subprocess.DEVNULL, capture_output=True, check=False)
    if ran.returncode:
        raise Stop(f"{' '.join(map(str, command))} has failed:\n{(ran.stdout + ran.stderr).decode(errors='replace')}")
    return ran.stdout


def git(folder: Path, *arguments: str | Path) -> bytes:
    """Runs git without the user's settings, whose hooks, filters and formats would change the results."""
    variables = {name: value for name, value in os.environ.items() if not name.startswith("GIT_")}
    variables.update(GIT_CONFIG_GLOBAL=os.devnull, GIT_CONFIG_NOSYSTEM="1", GIT_LITERAL_PATHSPECS="1")
    return output(["git", "-c", "user.name=Benchmark", "-c", "user.email=benchmark@example.com", *arguments], folder, variables)


def logged(command: Sequence[str | Path], folder: Path, log: Path, variables: Mapping[str, str] | None = None,
           tick: Callable[[float], None] = lambda seconds: None) -> int:
    """Appends the command's output to the log, and returns its exit code.

    The function tick gets the seconds so far, once a second and at the end. If it raises an exception, or Ctrl-C does, the command is killed.
    """
    begin = time.monotonic()
    with log.open("ab") as out, subprocess.Popen(command, cwd=folder, env=variables, stdin=subprocess.DEVNULL, stdout=out, stderr=out,
                                                 start_new_session=True) as process:
        try:
            while process.returncode is None:
                with suppress(subprocess.TimeoutExpired):
                    process.wait(1)
                tick(time.monotonic() - begin)
            return process.returncode
        finally:
            with suppress(ProcessLookupError, PermissionError):
                os.killpg(process.pid, signal.SIGKILL)


def end_of(log: Path) -> str:
    lines = log.read_text(errors="replace").splitlines()[-15:]
    return f"The end of {log}:\n" + "\n".join(f"    {line}" for line in lines)


def resident(pids: Sequence[str]) -> int:
    """The resident bytes of these processes and of all processes below them. It needs Linux."""
    sizes: dict[str, int] = {}
    left = list(pids)
    while left:
        process = Path("/proc", left.pop())
        with suppress(FileNotFoundError, ProcessLookupError):
            sizes[process.name] = int((process / "statm").read_text().split()[1]) * os.sysconf("SC_PAGE_SIZE")
        for children in process.glob("task/*/children"):
            with suppress(FileNotFoundError, ProcessLookupError):
                left += children.read_text().split()
    return sum(sizes.values())


@dataclass(frozen=True)
class LocalSwarm:
    program: str
    data: Path

    def command(self, *arguments: str | Path) -> list[str | Path]:
        return [self.program, *arguments, "--data-dir", self.data]

    def output(self, *arguments: str | Path) -> bytes:
        return output(self.command(*arguments), self.data)

    def pids(self) -> list[str]:
        return re.findall(r"^pid=(\d+)", (self.data / "run.properties").read_text(), re.MULTILINE)

    def memory(self) -> int:
        """The resident bytes of the swarm's JVM and of all processes below it, such as Redis."""
        return resident(self.pids())

    @contextmanager
    def running(self, manifest: Path = CHECKOUT / "examples" / "small-cluster.yaml") -> Iterator["LocalSwarm"]:
        """Starts the swarm, which resumes its unfinished tasks, and stops it at the end."""
        self.data.mkdir(parents=True, exist_ok=True)
        stop = self.command("down")
        # A benchmark that was killed has left its swarm running.
        subprocess.run(stop, capture_output=True, check=False)
        try:
            self.output("up", "--detach", "-f", manifest)
            yield self
        finally:
            subprocess.run(stop, capture_output=True, check=False, start_new_session=True)
