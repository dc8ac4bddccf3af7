"""Runs the command `swarm`. It has the two jobs, so that a program and a person get the same task."""

import json
import logging
import os
import shutil
import subprocess
import sys
import tempfile
import warnings
from collections import deque
from collections.abc import Callable, Mapping, Sequence
from dataclasses import dataclass
from pathlib import Path
from typing import Any

from ._errors import SwarmError, SwarmWarning

Progress = Callable[[str], object]
Texts = str | Sequence[str | None] | None
Sizes = int | Sequence[int | None] | None
LINES_IN_ERROR = 12


def show_line(line: str) -> None:
    """A terminal or a notebook sees the progress, and other programs can log it."""
    logging.getLogger("swarm_client").info("%s", line)
    if sys.stderr.isatty() or "ipykernel" in sys.modules:
        print(line, file=sys.stderr)


@dataclass(frozen=True)
class Ordered:
    """Options whose order matters."""

    words: list[str]


def models(model: Texts, endpoint: Texts, key_env: Texts, context: Sizes = None) -> Ordered:
    """Puts each endpoint, key and context after its model. A single one is for all models."""
    names = [model] if model is None or isinstance(model, str) else list(model) or [None]
    columns: dict[str, list[object]] = {"model": list(names)}
    for option, value in (("endpoint", endpoint), ("key-env", key_env), ("context", context)):
        columns[option] = [value] * len(names) if value is None or isinstance(value, (str, int)) else list(value)
        if len(columns[option]) != len(names):
            raise ValueError(f"{option.replace('-', '_')} has {len(columns[option])} values for {len(names)} models; give a value or None for each")
    if isinstance(key_env, str) and len(names) > 1 and (None in columns["endpoint"] or len(set(columns["endpoint"])) > 1):
        raise ValueError("one key_env could go to several providers; give a list with a value or None for each model")
    return Ordered([word for at in range(len(names)) for word in options({option: column[at] for option, column in columns.items()})])


def options(values: Mapping[str, object]) -> list[str]:
    """None leaves the command's default, and a list repeats its option. A value is joined to its option, so it cannot become one itself."""
    words = []
    for name, value in values.items():
        if isinstance(value, Ordered):
            words += value.words
        elif isinstance(value, bool):
            words.append(f"--{name}" if value else f"--no-{name}")
        elif value is not None:
            words += [f"--{name}={os.fspath(one) if isinstance(one, os.PathLike) else one}" for one in (value if isinstance(value, list) else [value])]
    return words


@dataclass(frozen=True)
class Ending:
    """`messages` has the last lines of standard error."""

    exit_code: int
    output: bytes
    messages: str


class Command:
    """The command with the options that select one swarm. It may run in another folder, so its paths are absolute."""

    def __init__(self, namespace: str | None, cluster: str | None) -> None:
        self._program = os.path.abspath(shutil.which("swarm") or "swarm")
        self._selection = options({"namespace": namespace or None, "cluster": cluster or None})
        self._kubeconfig = os.pathsep.join(os.path.abspath(file) for file in os.environ.get("KUBECONFIG", "").split(os.pathsep) if file)

    def run(self, verb: str, words: Sequence[str], *, folder: Path | None = None, text: str = "", progress: Progress = show_line) -> Ending:
        """`text` is its standard input. After Ctrl-C, the command suspends its job, and says how to go on."""
        messages: deque[str] = deque(maxlen=LINES_IN_ERROR)
        with tempfile.TemporaryFile() as given, tempfile.TemporaryFile() as output:
            given.write(text.encode())
            given.seek(0)
            try:
                process = subprocess.Popen([self._program, *verb.split(), *self._selection, *words], cwd=folder, stdin=given, stdout=output,
                                           stderr=subprocess.PIPE,
                                           env={**os.environ, "KUBECONFIG": self._kubeconfig, "SWARM_TEMPORARY_REPORT": "1",
                                                "TMPDIR": tempfile.gettempdir()},
                                           encoding="utf-8", errors="replace")
            except OSError as error:
                raise SwarmError(f"swarm {verb} cannot start: {error}") from None
            with process:
                try:
                    for line in process.stderr or ():
                        messages.append(line.rstrip("\n"))
                        progress(messages[-1])
                except BaseException:
                    process.terminate()
                    print(process.stderr.read() if process.stderr else "", end="", file=sys.stderr)
                    raise
            output.seek(0)
            return Ending(process.returncode, output.read(), "\n".join(messages))

    def job(self, verb: str, values: Mapping[str, object], arguments: Sequence[str], *, prompt: str | None, progress: Progress,
            folder: Path | None = None) -> tuple[dict[str, Any], Ending]:
        """Returns the job's report. Raises SwarmError if the job was refused, or its end is not known."""
        with tempfile.TemporaryDirectory() as temporary:
            file = Path(temporary, "report.json")
            # Standard input takes a longer prompt than an argument does.
            words = options({**values, "report": file, "prompt": "-" if prompt and prompt.strip() else prompt})
            ending = self.run(verb, [*words, "--", *arguments], folder=folder, text=prompt or "", progress=progress)
            try:
                report: dict[str, Any] = json.loads(file.read_bytes())
            except (FileNotFoundError, ValueError):
                raise SwarmError(ending.messages or f"swarm {verb} has ended with exit code {ending.exit_code}") from None
        for text in report["warnings"]:
            warnings.warn(text, SwarmWarning, stacklevel=4)
        return report, ending
