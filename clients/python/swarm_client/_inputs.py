"""Chooses the files of `inputs`."""

import codecs
import logging
import os
import stat
import subprocess
import warnings
from collections.abc import Iterable, Iterator
from pathlib import Path

from pathspec import GitIgnoreSpec

from ._errors import SwarmWarning
from ._files import StrPath, listed

Rules = list[tuple[Path, GitIgnoreSpec]]

#: These are left out unless git tracks them.
USUAL = GitIgnoreSpec.from_lines([
    ".env", ".env[._-]*", "*.env", "!go.env", "!*.env/", "!.env*.example", "!.env*.sample", "!.env*.template", "!.env*.dist", ".envrc", ".dev.vars",
    ".npmrc", ".pypirc", ".netrc", ".git-credentials", ".pgpass", "**/.aws/credentials", "id_rsa", "id_dsa", "id_ecdsa", "id_ed25519",
    "node_modules/", ".venv/", "__pycache__/", ".DS_Store",
])


def files(paths: StrPath | Iterable[StrPath]) -> dict[str, Path]:
    """By their paths in the working directory. A path outside the current folder keeps its last name."""
    found: dict[str, Path] = {}
    for given in listed(paths):
        path = Path(os.path.abspath(given))
        root = Path.cwd() if path.is_relative_to(Path.cwd()) else path.parent
        top = next((folder for folder in (path, *path.parents) if (folder / ".git").exists()), root)
        for file in Scan(path).files(top) if path.is_dir() else [path]:
            source = file.resolve(strict=True) if file == path else file
            if source.is_symlink() and not Path(os.path.realpath(source)).is_relative_to(path.resolve()):
                warnings.warn(f"the link {file.relative_to(root)} leads out of its input", SwarmWarning, stacklevel=4)
            name = file.relative_to(root).as_posix() + "/" * stat.S_ISDIR(source.lstat().st_mode)
            if found.setdefault(name, source) != source:
                raise ValueError(f"two inputs have the path {file.relative_to(root)}")
        if path.is_dir() and (top / ".git").exists():
            # This empty folder tells the agents that the files are from a repository.
            found[".git/"] = top.resolve()
    return found


class Scan:
    """Lists one folder. A .swarmignore has the last word."""

    def __init__(self, folder: Path) -> None:
        self._folder = folder
        self._tracked = {path for file in self._git("--recurse-submodules") for path in (file, *file.parents)}
        # Only git knows the user's global rules.
        self._ignored = self._git("--others", "--ignored", "--exclude-standard", "--directory")
        self._dropped: list[str] = []

    def files(self, top: Path) -> list[Path]:
        above = [folder for folder in reversed(self._folder.parents) if folder.is_relative_to(top)]
        outer = [[rule for folder in above for rule in rules_of(folder, *names)] for names in ((".git/info/exclude", ".gitignore"), (".swarmignore",))]
        found = list(self._walk(self._folder, *([] if ignores(rules, self._folder) else rules for rules in outer)))
        if self._dropped:
            warnings.warn(f"git both tracks and ignores {', '.join(sorted(self._dropped)[:5])}, and such files are left out of the inputs; "
                          "a line !NAME in a .swarmignore includes one", SwarmWarning, stacklevel=5)
        return found

    def _walk(self, folder: Path, outer_git: Rules, outer_swarm: Rules) -> Iterator[Path]:
        git, swarm = outer_git + rules_of(folder, ".git/info/exclude", ".gitignore"), outer_swarm + rules_of(folder, ".swarmignore")
        for path in folder.iterdir():
            if path.name == ".git" or self._leaves_out(path, git, swarm):
                logging.getLogger("swarm_client").info("left out of the inputs: %s", path)
            elif path.is_symlink() or path.is_file():
                yield path
            elif path.is_dir():
                yield from list(self._walk(path, git, swarm)) or [path]

    def _leaves_out(self, path: Path, git: Rules, swarm: Rules) -> bool:
        if (verdict := ignores(swarm, path)) is not None:
            return verdict
        if path not in self._tracked:
            return ignores([(self._folder, USUAL), *git], path) or path in self._ignored or os.path.exists(path / "pyvenv.cfg")
        if ignored := bool(ignores(git, path)):
            self._dropped.append(path.relative_to(self._folder).as_posix())
        return ignored

    def _git(self, *options: str) -> set[Path]:
        try:
            output = subprocess.run(["git", "-c", "core.fsmonitor=false", "ls-files", "-z", *options], cwd=self._folder,
                                    stdin=subprocess.DEVNULL, capture_output=True, check=False).stdout
        except FileNotFoundError:
            return set()
        return {self._folder / os.fsdecode(name) for name in output.split(b"\0") if name}


def rules_of(folder: Path, *names: str) -> Rules:
    return [(folder, GitIgnoreSpec.from_lines(read_rules(folder / name))) for name in names if (folder / name).is_file()]


def read_rules(file: Path) -> list[str]:
    """Reads UTF-8, or UTF-16 after its byte-order mark, as PowerShell writes it. The command reads these files in the same way."""
    saved = file.read_bytes()
    text = saved.decode("utf-16" if saved.startswith((codecs.BOM_UTF16_LE, codecs.BOM_UTF16_BE)) else "utf-8-sig", "replace")
    # A rule with zero bytes matches nothing, and the files that the user wants to hold back would be sent.
    if file.name == ".swarmignore" and "\0" in text:
        raise ValueError(f"{file}: it has zero bytes, so it is binary, or some of it is UTF-16 without a byte-order mark. Save it as UTF-8")
    return text.splitlines()


def ignores(rules: Rules, path: Path) -> bool | None:
    """None if no rule names it."""
    verdicts = (spec.check_file(path.relative_to(folder).as_posix() + "/" * path.is_dir()).include for folder, spec in reversed(rules))
    return next((verdict for verdict in verdicts if verdict is not None), None)
