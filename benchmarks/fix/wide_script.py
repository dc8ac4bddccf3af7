"""A generated project whose check has findings in many files, and a scripted model that fixes them.

    python3 benchmarks/fix/wide_script.py FOLDER [--files 40] [--findings 3] [--seconds 2] [--parts 8]

As a program, it creates the project, prints the `swarm fix` command for it and a line for each call, and serves until it is stopped.
"""
import argparse
import json
import re
import shlex
import signal
import time
from dataclasses import dataclass, field
from pathlib import Path

from programs import git
from provider import NO_OBJECTION, PEER_SUBMITS, Reply, Request, serving

MODEL = "scripted"
CHECK = "python3 check.py"
CHECKER = '''"""Reports each call of a function that is deprecated."""
import re
import sys
from pathlib import Path

findings = [f"{file}:{number}: {name} is deprecated"
            for file in sorted(Path("src").rglob("*.py"))
            for number, line in enumerate(file.read_text().splitlines(), 1)
            for name in re.findall(r"legacy_\\w+", line)]
print(*findings, f"Findings: {len(findings)}", sep="\\n")
sys.exit(1 if findings else 0)
'''
FILES_IN_A_FOLDER = 25
FILES_IN_A_CALL = 5
PATTERN = re.compile(r"src/[\w/]*(?:\.py|\*)")


def create(project: Path, files: int, findings: int) -> None:
    """Makes a git repository in which each of the files has that many findings."""
    for number in range(files):
        file = project / "src" / f"package{number // FILES_IN_A_FOLDER:03}" / f"module{number:05}.py"
        file.parent.mkdir(parents=True, exist_ok=True)
        # The names differ in their letters, so that the check has many different messages.
        name = "".join(chr(ord("a") + int(digit)) for digit in str(number))
        functions = [f"\n\ndef price{index}(item):\n    return prices.legacy_{name}(item, {index})\n" for index in range(findings)]
        file.write_text("import prices\n" + "".join(functions))
    (project / "check.py").write_text(CHECKER)
    git(project, "init", "-q", "--initial-branch=main")
    git(project, "add", "--all")
    git(project, "commit", "-q", "-m", "Add the project")


@dataclass(frozen=True)
class Call:
    """The role is coordinator, part, candidate, review or peer."""

    role: str
    request_bytes: int


@dataclass
class WideModel:
    """Works in the same way in every role: a call fixes up to five files, and takes the given seconds for each of them."""

    seconds: float
    parts: int
    calls: list[Call] = field(default_factory=list)

    def __call__(self, request: Request) -> Reply:
        role = role_of(request)
        self.calls.append(Call(role, len(request.text)))
        if role == "coordinator":
            return Reply(self.divide(request.prompt))
        return Reply(NO_OBJECTION) if role == "review" else self.work(request)

    def divide(self, prompt: str) -> str:
        named = set(PATTERN.findall(prompt))
        prefixes = tuple(pattern[:-1] for pattern in named if pattern.endswith("*"))
        # The examples of the messages name files that a prefix already covers.
        patterns = sorted(pattern for pattern in named if pattern.endswith("*") or not pattern.startswith(prefixes))
        count = min(self.parts, len(patterns))
        shares = [patterns[len(patterns) * part // count:len(patterns) * (part + 1) // count] for part in range(count)]
        return json.dumps({"parts": [{"files": share, "instruction": "Replace legacy_ with current_."} for share in shares]})

    def work(self, request: Request) -> Reply:
        """Counts the files with findings, fixes them, runs the check, and ends."""
        patterns = " ".join(f"-o -path {shlex.quote(pattern)}" for pattern in own_files(request) or ["src/*"])
        listed = f"find src -type f \\( -false {patterns} \\) -exec grep -l legacy_ {{}} +"
        count = f'echo "Files left: $({listed} | wc -l)"'
        if not request.outputs:
            return Reply("I count the files.", count)
        if not (counted := re.search(r"Files left: *(\d+)", request.outputs[-1])):
            return Reply("I have replaced the deprecated calls.", PEER_SUBMITS if request.from_peer else None)
        if not (files := min(int(counted[1]), FILES_IN_A_CALL)):
            return Reply("I run the check.", f"{CHECK} | tail -n 1")
        time.sleep(self.seconds * files)
        return Reply("I fix the next files.", f"{listed} | sed -n 1,{files}p | xargs perl -pi -e 's/legacy_/current_/'; {count}")


def own_files(request: Request) -> list[str]:
    """Returns the patterns of a part, and none for any other conversation."""
    block = re.search(r'<data name="your files">\n(.*?)\n</data>', request.prompt, re.DOTALL)
    return block[1].splitlines() if block else []


def role_of(request: Request) -> str:
    if not request.tools:
        return "coordinator" if re.search(r"^Divide the work", request.prompt, re.MULTILINE) else "review"
    if request.from_peer:
        return "peer"
    return "part" if own_files(request) else "candidate"


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("folder", type=Path, help="gets the project, unless it exists")
    parser.add_argument("--files", type=int, default=40, help="the number of files with findings")
    parser.add_argument("--findings", type=int, default=3, help="the number of findings in each file")
    parser.add_argument("--seconds", type=float, default=2, help="the time that the model needs for each file")
    parser.add_argument("--parts", type=int, default=8, help="the number of parts in the coordinator's answer")
    options = parser.parse_args()
    if not options.folder.exists():
        create(options.folder, options.files, options.findings)
    model = WideModel(options.seconds, options.parts)

    def answer(request: Request) -> Reply:
        reply = model(request)
        print(f"{time.strftime('%X')} {role_of(request)} {' '.join(own_files(request)[:1])}: {reply.text[:60]}", flush=True)
        return reply

    with serving([MODEL], answer) as url:
        print(f"swarm fix '{CHECK}' --model {MODEL} --endpoint {url}", flush=True)
        signal.pause()


if __name__ == "__main__":
    main()
