"""What the benchmarks with real models share: their options, the folder of their results, and the run of one contestant."""
import argparse
import fcntl
import json
import os
import re
import shutil
import signal
import sys
import zlib
from collections.abc import Callable, Mapping
from dataclasses import asdict, dataclass
from pathlib import Path
from typing import Any

from commits import Commit
from contestants import Attempt, Model, Peer, Swarm
from programs import CHECKOUT, Stop, end_of, git

SWARM, PEER = "swarm", "mini-swe-agent"


@dataclass(frozen=True)
class Result:
    solved: bool
    calls: int
    cost: float
    seconds: float
    ending: str
    input_tokens: int = 0
    output_tokens: int = 0


class ModelOption(argparse.Action):
    def __call__(self, parser: argparse.ArgumentParser, options: argparse.Namespace, value: Any, option: str | None = None) -> None:
        if self.dest == "model":
            options.models.append(Model(value))
        elif options.models:
            setattr(options.models[-1], self.dest, value)
        else:
            parser.error(f"{option} belongs to the --model before it, and there is none")


def add_swarm_option(parser: argparse.ArgumentParser) -> None:
    parser.add_argument("--swarm", metavar="PROGRAM", default=str(CHECKOUT / "swarm"),
                        help="the command to measure (default: that of this checkout)")


def add_contest_options(parser: argparse.ArgumentParser, benchmark: str) -> None:
    add = parser.add_argument
    add("repository", type=Path, help="the folder of a git repository, which is only read")
    add("--check", required=True, help="the shell command that has to pass, in the top folder of the repository")
    add("--setup", metavar="SCRIPT", help="installs the dependencies in each copy, as for swarm fix")
    add("--model", required=True, action=ModelOption, help="as for swarm fix, cheapest first; mini-swe-agent gets the last one")
    add("--endpoint", metavar="URL", action=ModelOption, help="a compatible server for the --model before it")
    add("--key-env", metavar="NAME", action=ModelOption, help="the variable with the key for the --model before it")
    add("--price", metavar="INPUT,OUTPUT", action=ModelOption,
        help="the dollars for a million tokens of the --model before it, as for swarm llm use; a private server needs it")
    add("--results", metavar="FOLDER", type=Path, help=f"keeps the results (default: a folder in ~/.local/state/swarm-{benchmark})")
    add("--yes", action="store_true", help="do not ask before spending")
    add_swarm_option(parser)


def check_contest_options(parser: argparse.ArgumentParser, options: argparse.Namespace) -> None:
    if options.max_cost is not None and not 0 < options.max_cost < float("inf"):
        parser.error("--max-cost must be above 0")
    for model in options.models:
        if model.key_env and not os.environ.get(model.key_env):
            parser.error(f"--key-env: the variable {model.key_env} is not set")
        if model.price and not re.fullmatch(r"\d*\.?\d+(,\d*\.?\d+){1,3}", model.price):
            parser.error(f"--price: '{model.price}' is not INPUT,OUTPUT[,CACHE_READ[,CACHE_WRITE]], as in 3,15,0.3")
    if not options.repository.is_dir():
        parser.error(f"{options.repository} is not a folder; clone the repository first")


def say(text: str, *, passing: bool = False) -> None:
    """In a terminal, the next text replaces one that is passing."""
    if sys.stderr.isatty():
        print("\r\033[K" + (text[:shutil.get_terminal_size().columns - 1] if passing else text + "\n"), end="", file=sys.stderr, flush=True)
    else:
        print(text, file=sys.stderr)


def store(file: Path, content: object) -> None:
    file.with_suffix(".new").write_text(json.dumps(content))
    file.with_suffix(".new").replace(file)


def program(name: str, advice: str) -> str:
    if not (found := shutil.which(name)):
        raise Stop(f"There is no program {name}; {advice}.")
    return os.path.abspath(found)


def peer_program() -> str:
    return program("mini", "install it with 'pipx install mini-swe-agent==3.1.0', or add --only swarm")


def top_folder(folder: Path) -> Path:
    if git(folder, "rev-parse", "--is-inside-work-tree").strip() != b"true":
        return folder.resolve()
    return Path(os.fsdecode(git(folder, "rev-parse", "--show-toplevel").rstrip(b"\n")))


def open_results(options: argparse.Namespace, repository: Path, benchmark: str, more: Mapping[str, object]) -> tuple[Path, str]:
    """Returns the folder of the results, and the commit at which their first run began."""
    settings = {"repository": str(repository), "--check": options.check, "--setup": options.setup, **more,
                "--model": [model.name for model in options.models], "--max-cost": options.max_cost}
    state = Path(os.environ.get("XDG_STATE_HOME") or Path.home() / ".local" / "state")
    default = state / f"swarm-{benchmark}" / f"{repository.name}-{zlib.crc32(json.dumps(settings).encode()):08x}"
    folder = Path(options.results or default).resolve()
    if folder.is_relative_to(repository):
        raise Stop(f"{folder} is inside the repository; name a folder outside it with --results.")
    file = folder / "settings.json"
    if not file.exists():
        if folder.exists() and any(folder.iterdir()):
            raise Stop(f"{folder} has other files; name a new folder with --results.")
        head = git(repository, "rev-parse", "HEAD").decode().strip()
        folder.mkdir(parents=True, exist_ok=True)
        store(file, {**settings, "head": head})
    stored = json.loads(file.read_text())
    if changed := [name for name in settings if stored.get(name) != settings[name]]:
        raise Stop(f"The results in {folder} are for another {' and '.join(changed)}; name a new folder with --results.")
    try:
        # The descriptor stays open, so the lock lasts as long as this process.
        fcntl.flock(os.open(file, os.O_RDONLY), fcntl.LOCK_EX | fcntl.LOCK_NB)
    except BlockingIOError:
        raise Stop(f"Another run is using {folder}.") from None
    return folder, stored["head"]


def confirm(names: list[str], max_cost: float | None, *, given: bool) -> None:
    limit = (f"Each stops at ${max_cost:,.2f}, so the limit of this run is ${max_cost * len(names):,.2f}." if max_cost else
             "Each has its program's default limit, which is $3 and which the swarm raises for its parts; --max-cost sets one for all.")
    say(f"Attempts to run: {len(names)}. {limit} The last call of an attempt can exceed its limit.")
    if PEER in names:
        say("mini-swe-agent has no sandbox: the model's commands run as you, with all your files and variables.")
    say("The check runs the models' patches without a sandbox.")
    if given:
        return
    if not sys.stdin.isatty():
        raise Stop("No model was called. Add --yes to begin.")
    print("Begin? [y/N] ", end="", file=sys.stderr, flush=True)
    if sys.stdin.readline().strip().lower() not in ("y", "yes"):
        raise Stop("No model was called.")


def connect_models(swarm: Swarm, log: Path) -> None:
    done, models = swarm.swarm.data / "prices.json", [asdict(model) for model in swarm.models]
    if not (done.exists() and json.loads(done.read_text()) == models):
        say("The swarm gets the models and their prices. That takes one short test call of each model, which is not counted.")
        if swarm.set_prices(log):
            store(done, models)
        else:
            say(f"The test has failed, but the run goes on, because a small model may work all the same. {end_of(log)}")


def run(contestant: Swarm | Peer, commit: Commit, folder: Path, title: str) -> None:
    folder.mkdir(exist_ok=True)
    clock = folder / "seconds.json"
    earlier = json.loads(clock.read_text()) if clock.exists() else 0

    def tick(seconds: float) -> None:
        store(clock, earlier + seconds)
        if sys.stderr.isatty():
            say(f"{title} has worked for {earlier + seconds:.0f} s", passing=True)

    say(f"{title} {'continues' if earlier else 'begins'}", passing=True)
    work = contestant.work(Attempt(commit, folder, tick))
    (folder / "patch").write_bytes(work.patch)
    solved = bool(work.patch) and contestant.project.passes(commit, folder / "check.log", patch=folder / "patch")
    result = Result(solved, work.calls, work.cost, round(json.loads(clock.read_text()), 1), work.ending, work.input_tokens,
                    work.output_tokens)
    store(folder / "result.json", asdict(result))
    shutil.rmtree(folder / "project", ignore_errors=True)
    say(f"{title} has {'' if solved else 'not '}solved it, with {result.calls} calls, ${result.cost:.3f} and {result.seconds:.0f} s "
        f"({result.ending})")


def run_interruptibly(main: Callable[[], None]) -> None:
    for ending in (signal.SIGTERM, signal.SIGHUP):
        signal.signal(ending, signal.default_int_handler)
    try:
        main()
    except Stop as problem:
        say(str(problem))
        sys.exit(1)
    except KeyboardInterrupt:
        say("The run was interrupted. The same command continues it.")
        sys.exit(130)
