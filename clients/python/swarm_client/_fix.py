"""The job that turns a check into a patch."""

import warnings
from collections.abc import Mapping
from dataclasses import dataclass, field
from pathlib import Path
from typing import Any, Literal

from ._command import Command, Progress
from ._errors import SwarmError, SwarmWarning, TaskFailed
from ._task import Proof


@dataclass
class Fix:
    """The verdict and the patch of `Swarm.fix`. `task` is the name of its SwarmTask, and `answer` is what the winning model has said.

    `patch` is for git apply. It is empty unless the outcome is "Patch", and also if the patch was delivered to `pull_request`, which is an address.
    Bytes that are not UTF-8 are in it as surrogates, so `patch.encode(errors="surrogateescape")` is exact.
    `parts` has the files, the findings and the cost of each part, if the failure was divided.
    """

    task: str
    outcome: Literal["Patch", "NothingToFix", "NoChanges", "Distrusted"]
    proof: Proof | None
    patch: str
    files: list[str]
    applied: bool
    answer: str
    pull_request: str | None
    usage: dict[str, Any]
    warnings: list[str]
    parts: list[dict[str, Any]]
    _command: Command = field(repr=False, compare=False)
    _folder: Path | None = field(repr=False, compare=False)

    @property
    def proven(self) -> bool:
        """Whether the check fails without the patch's fix, and passes with it."""
        return self.proof is not None and self.proof.proven

    def apply(self) -> None:
        """Writes the patch to the folder that the task has got. Raises SwarmError and writes nothing if one of its files has changed since, or if the swarm distrusts it."""
        if self._folder is None:
            raise SwarmError("the patch is for a repository on a server; use git apply in a clone, or pull_request=True")
        if self.files and not self.applied:
            ending = self._command.run("task diff", ["--apply", "--", self.task], folder=self._folder)
            if ending.exit_code:
                raise NotApplied(ending.messages, self)
            self.applied = True


class NotApplied(SwarmError):
    """A patch could not be written to your files, or the swarm distrusts it. `fix` has its verdict.

    For a distrusted patch, the message has the commands with which a person reads it and says yes.
    """

    def __init__(self, message: str, fix: Fix) -> None:
        super().__init__(message)
        self.fix = fix


class Unfinished(TaskFailed):
    """No patch has passed the check, but the best one has lowered its findings from `findings_before` to `findings`.

    That patch changes `files`, and `output` is how the check has ended with it. The message has the commands with which a person reads it and says yes.
    """

    def __init__(self, report: dict[str, Any], commands: list[str]) -> None:
        super().__init__(report, report["task"])
        self.findings_before: int = report["unfinished"]["findingsBefore"]
        self.findings: int = report["unfinished"]["findings"]
        self.output: str = report["unfinished"]["output"]
        self.files: list[str] = report["files"]
        counts = f"An unfinished patch lowers the findings from {self.findings_before} to {self.findings}."
        self.args = ("\n".join([str(self), counts, *commands]),)


def run(command: Command, check: str, values: Mapping[str, object], prompt: str | None, folder: Path, progress: Progress) -> Fix:
    report, ending = command.job("fix", values, [check], prompt=prompt, folder=folder, progress=progress)
    if "unfinished" in report and report["files"]:
        raise Unfinished(report, ending.messages.splitlines()[-2:])
    if report["outcome"] == "Failed":
        raise TaskFailed(report, report["task"])
    proof = Proof.of(report.get("proof"))
    distrusted = report["outcome"] == "Distrusted"
    if proof and not proof.proven and not distrusted:
        warnings.warn(proof.message, SwarmWarning, stacklevel=3)
    fix = Fix(report["task"], report["outcome"], proof, ending.output.decode(errors="surrogateescape"), report["files"], report["applied"],
              report["answer"], report.get("pullRequest", {}).get("url"), report.get("usage", {}), report["warnings"],
              report.get("division", {}).get("parts", []), command, Path(report["folder"]) if "folder" in report else None)
    if ending.exit_code and fix.outcome != "NoChanges":
        reason = [proof.message] if proof and distrusted else []
        raise NotApplied("\n".join(reason + ending.messages.splitlines()[-2:]), fix)
    return fix
