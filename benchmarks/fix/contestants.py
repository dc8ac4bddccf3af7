"""Lets the swarm or mini-swe-agent work on one failing check. Both continue an attempt that was interrupted."""
import json
import os
import shutil
import tempfile
from collections.abc import Callable
from dataclasses import dataclass
from pathlib import Path, PurePosixPath
from typing import Any

import copies
from commits import Commit, Project
from programs import PEER_SETTINGS, LocalSwarm, Stop, end_of, git, logged, output

FOLDER_ANNOTATION = "swarm.claudeflow.io/folder"
# The default prompt of swarm fix, with the check that the swarm names elsewhere.
PEER_TASK = (
    "Make the failing check `{}` pass\n\nFind the cause, and fix it."
    " Do not skip or remove tests, and change what a test expects only if that is wrong."
)
# These are the swarm's limits. The peer's own 30 s would cut many test suites short, and nothing else would stop a free model.
COMMAND_SECONDS, TURNS = 120, 200


@dataclass
class Model:
    name: str
    endpoint: str | None = None
    key_env: str | None = None
    price: str | None = None

    def options(self) -> list[str]:
        """Returns the options that follow the model's name."""
        given = {"--endpoint": self.endpoint, "--key-env": self.key_env}
        return [f"{option}={value}" for option, value in given.items() if value]


@dataclass(frozen=True)
class Attempt:
    """One contestant's work on one commit. The folder has its copy of the project, its log and its results."""

    commit: Commit
    folder: Path
    tick: Callable[[float], None]

    @property
    def project(self) -> Path:
        return self.folder / "project"

    @property
    def log(self) -> Path:
        return self.folder / "log"


@dataclass(frozen=True)
class Work:
    patch: bytes
    calls: int
    cost: float
    ending: str
    input_tokens: int
    output_tokens: int


@dataclass(frozen=True)
class Swarm:
    swarm: LocalSwarm
    project: Project
    models: list[Model]
    max_cost: float | None
    options: tuple[str, ...] = ()

    def setup(self) -> list[str]:
        return [f"--setup={self.project.setup}"] if self.project.setup else []

    def readable_copies(self, commit: Commit, hidden: list[Path]) -> list[str]:
        """Searches a sandbox like the models' for the fix, and for the hidden paths. No model is called."""
        files = [(PurePosixPath(path).name, copies.fingerprint(self.project.content(f"{commit.id}^", path),
                                                               self.project.content(commit.id, path))) for path in commit.fix]
        wanted = {"files": [(name, fix) for name, fix in files if fix["added"] or fix["removed"]], "hidden": list(map(str, hidden))}
        with tempfile.TemporaryDirectory() as temporary:
            folder = Path(temporary) / "project"
            self.project.export(commit, folder)
            shutil.copy(copies.__file__, folder / "find-copies")
            (folder / "find-copies-of").write_text(json.dumps(wanted))
            submit = self.swarm.command("task", "submit", "--wait", "--retries=0", "--sandbox", "--input=.", *self.setup())
            printed = output([*submit, "--", "python3", "find-copies", "find-copies-of"], folder)
        return list(json.loads(printed.splitlines()[-1]))

    def set_prices(self, log: Path) -> bool:
        """Only `swarm llm use` takes prices. It also makes a test call of each model, and this returns whether those have passed."""
        models = [word for model in self.models
                  for word in (model.name, *model.options(), *([f"--price={model.price}"] if model.price else []))]
        return logged(self.swarm.command("llm", "use", *models), self.swarm.data, log) == 0

    def task(self, attempt: Attempt) -> Any:
        tasks = json.loads(self.swarm.output("task", "list", "-o", "json"))["items"]
        return next((task for task in tasks if task["metadata"].get("annotations", {}).get(FOLDER_ANNOTATION) == str(attempt.project)), None)

    def work(self, attempt: Attempt) -> Work:
        if task := self.task(attempt):
            command = self.swarm.command("task", "wait", task["metadata"]["name"])
        else:
            self.project.export(attempt.commit, attempt.project)
            models = [option for model in self.models for option in (f"--model={model.name}", *model.options())]
            limit = [f"--max-cost={self.max_cost}"] if self.max_cost else []
            command = [*self.swarm.command("fix", *models, *limit, *self.setup(), *self.options), "--", self.project.check]
        logged(command, attempt.project, attempt.log, tick=attempt.tick)
        task = self.task(attempt)
        status = task.get("status", {}) if task else {}
        if status.get("phase") not in ("Completed", "Failed"):
            raise Stop(f"The swarm has not finished its task. {end_of(attempt.log)}")
        name, usage = task["metadata"]["name"], status.get("usage", {})
        if status["phase"] == "Failed" and not usage.get("calls"):
            self.swarm.output("task", "delete", name)
            raise Stop(f"No model has answered the swarm. {end_of(attempt.log)}")
        logged(self.swarm.command("task", "chat", name), attempt.project, attempt.folder / "conversations")
        patch = output(self.swarm.command("task", "diff", name), attempt.project) if status["phase"] == "Completed" else b""
        ending = status.get("proof", {}).get("reason") or status.get("reason") or status["phase"]
        return Work(patch, usage.get("calls", 0), usage.get("cost", 0), ending, usage.get("inputTokens", 0), usage.get("outputTokens", 0))


@dataclass(frozen=True)
class Peer:
    program: str
    project: Project
    model: Model
    max_cost: float | None
    task: str = PEER_TASK

    def settings(self, python_path: str) -> dict[str, object]:
        name = f"openai/{self.model.name}" if self.model.endpoint else self.model.name.replace("ollama/", "ollama_chat/", 1)
        limit = {"cost_limit": self.max_cost} if self.max_cost else {}
        return {"agent": {"agent_class": "mini_extensions.Agent", **limit, "step_limit": TURNS},
                "model": {"model_class": "mini_extensions.Model", "model_name": name, "price": self.model.price,
                          "model_kwargs": {"api_base": self.model.endpoint} if self.model.endpoint else {}},
                "environment": {"timeout": COMMAND_SECONDS, "env": {"PYTHONPATH": python_path}}}

    def variables(self, attempt: Attempt) -> dict[str, str]:
        variables = {**os.environ, **PEER_SETTINGS, "MSWEA_GLOBAL_CONFIG_DIR": str(attempt.folder / "mini")}
        # An endpoint must not get the key that the user has for OpenAI.
        if self.model.endpoint or self.model.key_env:
            provider = "openai" if self.model.endpoint else self.model.name.split("/")[0]
            variables[f"{provider.upper()}_API_KEY"] = os.environ[self.model.key_env] if self.model.key_env else "none"
        return variables

    def work(self, attempt: Attempt) -> Work:
        conversation = attempt.folder / "conversation.json"
        if not conversation.exists():
            self.project.export(attempt.commit, attempt.project)
        elif json.loads(conversation.read_text())["info"]["exit_status"] == "Submitted":
            return self.collect(attempt, conversation)
        variables = self.variables(attempt) | self.set_up(attempt, first=not conversation.exists())
        (attempt.folder / "mini.yaml").write_text(json.dumps(self.settings(variables.get("PYTHONPATH", ""))))
        command: list[str | Path] = [self.program, "-c", "mini.yaml", "-c", attempt.folder / "mini.yaml", "--output", conversation,
                                     "--task", self.task.format(self.project.check)]
        variables["PYTHONPATH"] = str(Path(__file__).resolve().parent)
        if logged(command, attempt.project, attempt.log, variables, attempt.tick):
            # A conversation that is too long is the peer's own failure. Other errors, such as a wrong key, say nothing about it.
            if not conversation.exists() or json.loads(conversation.read_text())["info"]["exit_status"] != "ContextWindowExceededError":
                raise Stop(f"mini-swe-agent has failed. {end_of(attempt.log)}")
        return self.collect(attempt, conversation)

    def set_up(self, attempt: Attempt, *, first: bool) -> dict[str, str]:
        """Returns the variables that the set-up has changed. The files that it has changed become the base of the patch."""
        with tempfile.NamedTemporaryFile() as exported:
            command = self.project.after_setup("bash", "-c", 'env -0 >"$0"', exported.name)
            if logged(command, attempt.project, attempt.log, tick=attempt.tick):
                raise Stop(f"The set-up has failed. {end_of(attempt.log)}")
            pairs = [os.fsdecode(pair).split("=", 1) for pair in exported.read().split(b"\0") if pair]
        if first:
            # The model may commit, or damage the repository of its copy.
            shutil.rmtree(attempt.folder / "base", ignore_errors=True)
            shutil.copytree(attempt.project / ".git", attempt.folder / "base")
            self.git(attempt, "add", "--all")
            self.git(attempt, "commit", "-q", "--allow-empty", "-m", "Run the set-up")
        return {name: value for name, value in pairs if os.environ.get(name) != value}

    def git(self, attempt: Attempt, *arguments: str) -> bytes:
        return git(attempt.project, "--git-dir", attempt.folder / "base", "--work-tree", ".", *arguments)

    def collect(self, attempt: Attempt, conversation: Path) -> Work:
        self.git(attempt, "add", "--all")
        info = json.loads(conversation.read_text())["info"]
        usages = info["usages"]
        patch = self.git(attempt, "diff", "--cached", "--binary")
        return Work(patch, len(usages), info["model_stats"]["instance_cost"], info["exit_status"],
                    sum(usage["prompt_tokens"] for usage in usages), sum(usage["completion_tokens"] for usage in usages))
