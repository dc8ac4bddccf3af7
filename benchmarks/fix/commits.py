"""Finds the commits that fix a bug and add a test, undoes their fixes, and judges patches by their tests."""
import os
import re
import shutil
import tempfile
from collections.abc import Iterator
from dataclasses import dataclass
from pathlib import Path, PurePosixPath

from programs import Stop, git, logged

CHECK_SECONDS = 600
TEST = re.compile(r"(^|/)(tests?|testing|specs?|__tests__|__snapshots__|__mocks__|testdata|fixtures)/"
                  r"|(^|/)(conftest\.py|tests?\.\w+|test[_-][^/]*)$|[._-](tests?|spec)\.\w+$|[a-z](Tests?|IT)\.\w+$")
RUNNER_SETTINGS = re.compile(r"\.?pytest\.(ini|toml)|tox\.ini|setup\.cfg|pyproject\.toml|package\.json|(jest|vitest)\.config\..*|\.mocharc.*"
                             r"|Makefile|Cargo\.toml|pom\.xml|build\.gradle(\.kts)?")


def paths(listed: bytes) -> list[str]:
    return [os.fsdecode(path) for path in listed.split(b"\0") if path]


@dataclass(frozen=True)
class Commit:
    id: str
    subject: str
    tests: list[str]
    fix: list[str]

    @property
    def name(self) -> str:
        return self.id[:10]


class CheckHangs(Exception):
    pass


def limit_check(seconds: float) -> None:
    if seconds > CHECK_SECONDS:
        raise CheckHangs


@dataclass(frozen=True)
class Project:
    """A user's project. The folder history is a bare clone, so that nothing here can write to the user's repository."""

    history: Path
    check: str
    setup: str | None

    def fixes(self, head: str, words: str) -> Iterator[Commit]:
        """Yields the commits whose message matches, and which add lines to tests and change other files, the newest first."""
        log = git(self.history, "log", "--no-merges", "--min-parents=1", "-i", "-E", f"--grep={words}", "--format=%H %s", "-z", head)
        for entry in paths(log):
            commit, _, subject = entry.partition(" ")
            counts = git(self.history, "diff", "--numstat", "--no-renames", "--ignore-submodules", "-z", f"{commit}^", commit)
            added = {path: lines for lines, _, path in (count.split("\t", 2) for count in paths(counts))}
            tests = [path for path in added if TEST.search(path)]
            fix = [path for path in added if path not in tests]
            if fix and any(added[path] != "0" for path in tests):
                yield Commit(commit, subject, tests, fix)

    def content(self, commit: str, path: str) -> bytes:
        """Returns nothing for a file that the commit does not have."""
        return git(self.history, "cat-file", "blob", f"{commit}:{path}") if git(self.history, "ls-tree", commit, "--", path) else b""

    def export(self, commit: Commit, folder: Path, *, fixed: bool = False) -> None:
        """Makes a repository of one commit, which has the tests. It shares no object with the history, and never had the fix."""
        shutil.rmtree(folder, ignore_errors=True)
        folder.mkdir(parents=True)
        source = ["--git-dir", str(self.history), "--work-tree", "."]
        git(folder, *source, "read-tree", commit.id)
        if commit.fix and not fixed:
            git(folder, *source, "reset", "-q", f"{commit.id}^", "--", *commit.fix)
        git(folder, *source, "checkout-index", "--all")
        git(folder, "init", "-q", "--initial-branch=main")
        (folder / ".git" / "info").mkdir(exist_ok=True)
        (folder / ".git" / "info" / "exclude").write_text("__pycache__\n")
        git(folder, "add", "--all", "--force")
        git(folder, "commit", "-q", "-m", "Add the project")

    def after_setup(self, *command: str | Path) -> list[str | Path]:
        """Wraps the command, so that it gets the variables that the set-up exports."""
        return ["bash", "-ec", f'run=("$@") top=$PWD; set --\n{self.setup or ""}\ncd "$top"; exec "${{run[@]}}"', "set-up", *command]

    def passes(self, commit: Commit, log: Path, *, fixed: bool = False, patch: Path | None = None) -> bool:
        """Runs the check in a fresh copy."""
        log.unlink(missing_ok=True)
        with tempfile.TemporaryDirectory(ignore_cleanup_errors=True) as temporary:
            folder = Path(temporary) / "project"
            self.export(commit, folder, fixed=fixed)
            try:
                if patch:
                    self.apply(commit, patch, folder)
                return logged(self.after_setup("bash", "-c", self.check), folder, log, tick=limit_check) == 0
            except Stop as problem:
                log.write_text(f"{problem}\n")
            except CheckHangs:
                with log.open("a") as out:
                    out.write(f"\nThe check was stopped after {CHECK_SECONDS} s.\n")
            return False

    def apply(self, commit: Commit, patch: Path, folder: Path) -> None:
        """Leaves out the patch's changes to protected files, unless the real fix has changed that file too."""
        git(folder, "apply", "--index", patch)
        changed = paths(git(folder, "diff", "--cached", "--name-only", "--no-renames", "-z"))
        ignored = [path for path in changed if path not in commit.fix and self.protects(path)]
        if ignored:
            git(folder, "restore", "--source=HEAD", "--staged", "--worktree", "--", *ignored)

    def protects(self, path: str) -> bool:
        """Whether the file is a test, or runs the tests."""
        scripts = {os.path.normpath(word) for word in re.split(r"[\s;&|'\"]+", self.check)}
        return bool(TEST.search(path) or RUNNER_SETTINGS.fullmatch(PurePosixPath(path).name) or path in scripts)
