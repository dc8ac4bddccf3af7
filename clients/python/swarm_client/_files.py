"""Uploads inputs, and downloads artifacts."""

import filecmp
import hashlib
import logging
import os
import shutil
import stat
import subprocess
import tempfile
import warnings
import zipfile
from collections import defaultdict
from collections.abc import Iterable, Iterator, Mapping
from contextlib import contextmanager
from dataclasses import dataclass
from pathlib import Path
from typing import Any

from ._connection import Connection
from ._errors import SwarmError, SwarmWarning

StrPath = str | os.PathLike[str]

PART_BYTES = 1 << 20


def listed(paths: StrPath | Iterable[StrPath]) -> list[StrPath]:
    if isinstance(paths, str | os.PathLike):
        return [paths] if paths else []
    return list(paths)


def names(env: str | Iterable[str]) -> list[StrPath]:
    if isinstance(env, Mapping):
        raise TypeError("env takes the names of variables in os.environ, whose values are then not stored in the task")
    return listed(env)


def borrow(paths: list[StrPath], more: StrPath | Iterable[StrPath] = (), env: str | Iterable[str] = ()) -> str | None:
    """The value of the field `borrow`; None on a cluster, and without a folder among the inputs.

    Raises SwarmError if the further paths and the variables cannot be borrowed.
    """
    named = [f"--borrow-path={os.fspath(path)}" for path in listed(more)] + [f"--env={name}" for name in names(env)]
    inputs = [f"--input={os.fspath(path)}" for path in paths if named or os.path.isdir(path)]
    if not inputs and not named:
        return None
    answer = subprocess.run(["swarm", "task", "borrow", *inputs, *named], stdin=subprocess.DEVNULL, capture_output=True, text=True, check=False)
    if answer.returncode and named:
        raise SwarmError(f"borrow_paths and env: {answer.stderr.strip()}")
    if answer.returncode:
        warnings.warn(f"nothing is borrowed: {answer.stderr.strip()}", SwarmWarning, stacklevel=3)
    logging.getLogger("swarm_client").info("%s", answer.stderr.strip())
    return answer.stdout.strip() or None


def add(archive: zipfile.ZipFile, name: str, source: Path | bytes) -> None:
    """The entry has no time, so the same files give the same upload."""
    entry = zipfile.ZipInfo(name)
    entry.compress_type = zipfile.ZIP_DEFLATED
    mode = stat.S_IFREG | 0o644 if isinstance(source, bytes) else source.lstat().st_mode
    entry.external_attr = mode << 16
    if stat.S_ISDIR(mode):
        archive.writestr(entry, b"")
    elif isinstance(source, bytes) or stat.S_ISLNK(mode):
        archive.writestr(entry, source if isinstance(source, bytes) else os.readlink(source))
    else:
        entry.file_size = source.stat().st_size
        with source.open("rb") as content, archive.open(entry, "w") as target:
            shutil.copyfileobj(content, target)


def upload(connection: Connection, files: Mapping[str, Path | bytes]) -> dict[str, str]:
    """Returns an element of a task's inputs."""
    with tempfile.TemporaryFile() as packed:
        with zipfile.ZipFile(packed, "w") as archive:
            for name in sorted(files):
                add(archive, name, files[name])
        digest, sizes = hashlib.sha256(), []
        packed.seek(0)
        while part := packed.read(PART_BYTES):
            digest.update(part)
            sizes.append(len(part))
        name = f"sha256:{digest.hexdigest()}"
        try:
            connection.send("memory", "GET", f"/v1/uploads/{name}")
        except SwarmError as error:
            if error.status != 404:
                raise
            packed.seek(0)
            for number, size in enumerate(sizes):
                connection.send("memory", "PUT", f"/v1/uploads/{name}/{number}", content=packed.read(size))
            connection.send("memory", "PUT", f"/v1/uploads/{name}", json={"parts": len(sizes), "lastPartBytes": sizes[-1]})
        return {"upload": name}


@dataclass
class _Step:
    """`follows` has the entries below .swarm-follows of its archive. It is empty for the task's own script, and for a step of an earlier release."""

    name: str
    follows: set[str]

    @property
    def subtask(self) -> str:
        return self.name.split(".")[1] if self.name.startswith("sub.") else ""

    def overrules(self, earlier: "_Step") -> bool:
        if self.follows:
            return f".swarm-follows/{earlier.subtask}/" in self.follows
        return not self.subtask or self.subtask != earlier.subtask


def download(connection: Connection, path: str, folder: Path) -> list[Path]:
    """A step replaces or deletes only the files of the steps that it follows. Other steps' contents for one path each get the name of their step."""
    authors: dict[str, list[_Step]] = defaultdict(list)
    versions: dict[str, list[tuple[_Step, Path]]] = defaultdict(list)

    def claim(step: _Step, name: str) -> bool:
        if any(later.overrules(step) for later in authors[name]):
            return False
        authors[name].append(step)
        return True

    files = []
    with tempfile.TemporaryDirectory() as staging:
        for number, stored in enumerate(reversed(connection.send("memory", "GET", path).json()["archives"])):
            with fetch(connection, path, stored) as archive:
                step = _Step(stored["step"], {name for name in archive.namelist() if name.startswith(".swarm-follows/")})
                for entry in archive.infolist():
                    if not entry.is_dir() and claim(step, entry.filename):
                        versions[entry.filename].append((step, extract(archive, entry, Path(staging, str(number)))))
                    elif entry.is_dir() and entry.filename.startswith(".swarm-deleted/"):
                        claim(step, entry.filename.removeprefix(".swarm-deleted/")[:-1])
        for name, contents in versions.items():
            first = contents[0][1]
            if all(filecmp.cmp(first, other, shallow=False) for _, other in contents[1:]):
                files.append(publish(first, folder, name))
            else:
                files += [publish(file, folder, own) for step, file in contents if claim(step, own := with_step(name, step))]
    if not files:
        raise SwarmError("the task has no artifacts; a step stores those that artifacts=[...] names when it succeeds")
    return sorted(files)


@contextmanager
def fetch(connection: Connection, path: str, stored: Mapping[str, Any]) -> Iterator[zipfile.ZipFile]:
    with tempfile.TemporaryFile() as packed:
        digest = hashlib.sha256()
        for number in range(stored["parts"]):
            part = connection.send("memory", "GET", f"{path}/{stored['step']}/{stored['attempt']}/{number}").content
            digest.update(part)
            packed.write(part)
        if stored.get("digest") not in (None, digest.hexdigest()):
            raise SwarmError(f"the artifacts of {stored['label']} are not those that it has stored; retry the task")
        with zipfile.ZipFile(packed) as archive:
            yield archive


def extract(archive: zipfile.ZipFile, entry: zipfile.ZipInfo, folder: Path) -> Path:
    file = Path(archive.extract(entry, folder))
    # Only an executable file has the extra field for Unix.
    if b"nu\x0e\x00" in entry.extra:
        file.chmod(0o755)
    return file


def with_step(name: str, step: _Step) -> str:
    """The name of the step comes before the extensions, as in report~each.3.txt."""
    dot = name.find(".", name.rfind("/") + 2)
    at = len(name) if dot < 0 else dot
    return f"{name[:at]}~{step.name.removeprefix('sub.')}{name[at:]}"


def publish(file: Path, folder: Path, name: str) -> Path:
    target = folder / name
    if not target.resolve().is_relative_to(folder.resolve()):
        raise SwarmError(f"the artifact {name} would be written outside {folder}")
    target.parent.mkdir(parents=True, exist_ok=True)
    shutil.copyfile(file, target)
    shutil.copymode(file, target)
    return target
