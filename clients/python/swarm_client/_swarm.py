import json
import uuid
from collections.abc import Callable, Iterable, Iterator, Sequence
from pathlib import Path
from typing import Any, Protocol, Self, TypeVar, overload

from . import _combine, _extract, _files, _fix, _inputs, _items
from ._command import Command, Progress, Sizes, Texts, models, show_line
from ._connection import Connection
from ._discovery import at_proxy, discover
from ._errors import SwarmError
from ._items import Results
from ._memory import Findings, Memory
from ._task import Approver, Task
from ._values import parse, schema


class Model(Protocol):
    """A model of Pydantic."""

    @classmethod
    def model_json_schema(cls) -> dict[str, Any]: ...
    @classmethod
    def model_validate_json(cls, json_data: str, /) -> Any: ...


#: The options of `map` that also apply to its question `combine`.
COMBINE_FIELDS = ("agentType", "agentSelector", "requiredCapabilities", "priority", "parameters", "retries")

M = TypeVar("M", bound=Model)
Answer = type[Model] | type[list[Any]] | dict[str, Any] | None
Inputs = _files.StrPath | Iterable[_files.StrPath]


class Swarm:
    """A client of one swarm. Threads may share it.

    Without `url` and `token` of a running `swarm proxy`, it finds the swarm by itself. While the swarm does not answer, it repeats a
    request for `patience` seconds. With `start`, it starts the local swarm if that does not run.
    """

    def __init__(self, *, namespace: str | None = None, cluster: str | None = None, url: str | None = None, token: str = "",
                 patience: float = 180, start: bool = False) -> None:
        access = at_proxy(url, token) if url else discover(namespace, cluster, start)
        self._connection = Connection(access, patience)
        self._borrows = access.by_command
        self._command = Command(namespace, cluster) if access.by_command else None
        self.memory = Memory(self._connection)
        self.findings = Findings(self._connection)

    def __enter__(self) -> Self:
        return self

    def __exit__(self, *_: object) -> None:
        self.close()

    def close(self) -> None:
        """The tasks go on, unless this is CI and the swarm ends with this client."""
        self._connection.close()

    def fix(self, check: str, *, prompt: str | None = None, apply: bool = False, folder: _files.StrPath = ".", candidates: int | None = None,
            setup: str | None = None, protect: str | Iterable[str] = (), tokens: int | None = None, timeout: str | None = None,
            turns: int | None = None, borrow: bool | None = None, borrow_paths: Inputs = (), env: str | Iterable[str] = (),
            sandbox: bool | None = None, network: bool | None = None, repo: str | None = None, pull_request: bool = False, token_env: str | None = None,
            at_once: bool = False, patch_review: bool = True, repairs: int | None = None, require_proof: bool = False, parts: int | None = None,
            model: Texts = None, endpoint: Texts = None, key_env: Texts = None, context: Sizes = None, max_cost: float | None = None,
            flex: bool = False, progress: Progress = show_line) -> _fix.Fix:
        """Makes the shell command `check` pass in a copy of the folder, and returns the verdict and the patch.

        The keywords are the options of `swarm fix`, and have its defaults. Raises TaskFailed if no patch has passed, or its subclass Unfinished if one has made progress.
        Raises NotApplied, also for a patch that the swarm distrusts.
        `model` may be a list, the cheapest first. `endpoint`, `key_env` and `context` are then one value for all models, or a list with a value or None for each.
        """
        values = {"apply": apply or None, "candidates": candidates, "setup": setup, "protect": _files.listed(protect), "tokens": tokens,
                  "timeout": timeout, "turns": turns, "borrow": borrow, "borrow-path": _files.listed(borrow_paths), "env": _files.names(env),
                  "sandbox": sandbox, "network": network, "repo": repo, "pull-request": pull_request or None, "token-env": token_env,
                  "at-once": at_once or None, "patch-review": None if patch_review else False, "repairs": repairs,
                  "require-proof": require_proof or None, "parts": parts,
                  "model": models(model, endpoint, key_env, context), "max-cost": max_cost, "flex": flex or None}
        return _fix.run(self._jobs(), check, values, prompt, Path(folder), progress)

    def extract(self, paths: Inputs, fields: str | Sequence[str] | Answer = None, *, prompt: str | None = None,
                output: _files.StrPath | None = None, explode: str | None = None, split: bool = False, each: bool = False, rows: bool = False,
                sheet: str | None = None, sources: bool | None = None, tokens: int | None = None, model: Texts = None,
                endpoint: Texts = None, key_env: Texts = None, context: Sizes = None, max_cost: float | None = None,
                rules: str | Iterable[str] = (), drop_rules: str | Iterable[str] = (), flex: bool = False, progress: Progress = show_line) -> _extract.Table:
        """Turns documents, or the rows of one table, into rows of answers with their marks. `output` is a file that gets the table too.

        `fields` is written as "payer, amount:number", or is a list of such fields, a Pydantic model or a JSON Schema.
        `rules` are sums that have to add up, such as "net + tax = total".
        The keywords are the options of `swarm extract`, and have its defaults. Raises ItemsFailed when all items have ended.
        """
        written = fields if isinstance(fields, str) else ", ".join(fields) if isinstance(fields, Sequence) else None
        values = {"fields": written, "output": output, "explode": explode, "each": each or None, "rows": rows or None, "sheet": sheet,
                  "sources": sources, "tokens": tokens, "model": models(model, endpoint, key_env, context),
                  "split": split or None, "rule": _files.listed(rules), "drop-rule": _files.listed(drop_rules), "max-cost": max_cost, "flex": flex or None}
        return _extract.run(self._jobs(), _files.listed(paths), schema(fields) if written is None else None, values, prompt, progress)

    def _jobs(self) -> Command:
        if self._command is None:
            raise SwarmError("fix and extract run the command swarm, which cannot use a proxy's address or the token of a task or pod; "
                             "put it on the PATH, choose the swarm with KUBECONFIG, and use Swarm(namespace=...) without url")
        return self._command

    def submit(self, task: str | None = None, *, inputs: Inputs = (), key: str | None = None, borrow: bool | None = None,
               borrow_paths: Inputs = (), env: str | Iterable[str] = (), **fields: Any) -> Task:
        """Starts a task with the `fields` of a SwarmTask's spec. The same work with the same `key` is the same task.

        On a local swarm, its commands use the dependencies that are installed for the inputs, unless `borrow` is false.
        They also get the files and folders in `borrow_paths`, and the variables of this process that `env` names.
        """
        paths = _files.listed(inputs)
        runs_commands = fields.get("executor") != "llm" or "shell" in fields.get("tools", ()) or "consensus" in fields
        wanted = self._borrows and runs_commands if borrow is None else borrow
        if borrow is False and (borrow_paths or env):
            raise TypeError("borrow_paths and env do not go with borrow=False")
        borrowed = _files.borrow(paths, borrow_paths, env) if wanted or borrow_paths or env else None
        return self._submit({"task": task, "inputs": self._upload(paths), **fields}, key, borrow=borrowed)

    def run(self, script: str, **options: Any) -> str:
        """Runs a script with the options of `submit`, and returns its output. Raises TaskFailed."""
        return self.submit(script, **options).result()

    @overload
    def ask(self, prompt: str, answer: None = None, **options: Any) -> str: ...
    @overload
    def ask(self, prompt: str, answer: type[M], **options: Any) -> M: ...
    @overload
    def ask(self, prompt: str, answer: type[list[M]], **options: Any) -> list[M]: ...
    @overload
    def ask(self, prompt: str, answer: dict[str, Any], **options: Any) -> Any: ...
    def ask(self, prompt: str, answer: Answer = None, *, on_approval: Approver | None = None, **options: Any) -> Any:
        """Asks the swarm's language model. `answer` is a Pydantic model, a list of one, or a JSON Schema. Raises TaskFailed."""
        return parse(answer, self.submit(prompt, executor="llm", answer=schema(answer), **options).result(on_approval=on_approval))

    @overload
    def map(self, items: Iterable[object], *, answer: None = None, **options: Any) -> Results[str]: ...
    @overload
    def map(self, items: Iterable[object], *, answer: type[M], **options: Any) -> Results[M]: ...
    @overload
    def map(self, items: Iterable[object], *, answer: type[list[M]], **options: Any) -> Results[list[M]]: ...
    @overload
    def map(self, items: Iterable[object], *, answer: dict[str, Any], **options: Any) -> Results[Any]: ...
    def map(self, items: Iterable[object], *, prompt: str = "", script: str = "", answer: Answer = None, inputs: Inputs = (),
            key: str | None = None, progress: Callable[[int, int], object] = _items.show_progress, on_approval: Approver | None = None,
            borrow: bool = False, borrow_paths: Inputs = (), env: str | Iterable[str] = (), parallelism: int | None = None,
            combine: str = "", sources: bool = False, **fields: Any) -> Results[Any]:
        """Runs a prompt or a script for each item, and returns the results in their order. Raises ItemsFailed when all have ended.

        `combine` is a question over all answers. Its answer is in the attribute `combined` of the results.
        `sources` looks each value of an answer up in its item, for the attributes `sources` and `to_check`.
        """
        if bool(prompt) == bool(script) or isinstance(items, str):
            raise TypeError("map needs a list of items, and either prompt= or script=")
        if sources:
            if script:
                raise TypeError("sources=True looks up the answers of a model, so it needs prompt= instead of script=")
            fields["each"] = {**fields.get("each", {}), "sources": True}
        paths = _files.listed(inputs)
        files = _inputs.files(paths)
        listed = _items.read(items, bool(prompt), bool(fields.get("reuse")), files)
        borrowed = _files.borrow(paths, borrow_paths, env) if borrow or borrow_paths or env else None
        shared = [_files.upload(self._connection, files)] if files else []
        step: dict[str, Any] = {"task": prompt, "executor": "llm", "answer": schema(answer)} if prompt else {"task": script}
        if parallelism is not None:
            step["parallelism"] = parallelism

        def submit(batch: _items.Batch, number: int, budget: dict[str, Any]) -> Task:
            body = {"name": "map", "failFast": False, "subtasks": [{"name": "each", **step, "items": batch.names}], "inputs": shared, **fields}
            if batch.data or script:
                each: dict[str, object] = {"data": _files.upload(self._connection, batch.data)["upload"]} if batch.data else {"stdin": True}
                body["each"] = {**fields.get("each", {}), **each}
            return self._submit(body, key and f"{key}/{number}", borrow=borrowed, budget=budget or None)

        def submit_question(question: str, batch: _items.Batch, budget: dict[str, Any]) -> Task:
            kept = {name: fields[name] for name in COMBINE_FIELDS if name in fields}
            body = {"name": "combine", **kept, "subtasks": [{"name": "each", "task": question, "executor": "llm", "items": batch.names}],
                    "each": {"data": _files.upload(self._connection, batch.data)["upload"]}}
            return self._submit(body, key and f"{key}/combine", budget=budget or None)

        job = _items.Job(submit, lambda text: parse(answer, text), lambda done: progress(done, len(listed)), on_approval, fields.get("budget") or {})
        return job.run(listed, parallelism is not None, (lambda done: _combine.ask(combine, listed, done, submit_question)) if combine else None)

    def task(self, uid: str) -> Task:
        return Task(self._connection, uid)

    def tasks(self, **query: str) -> Iterator[dict[str, Any]]:
        """The statuses of your tasks, the newest first. `phase` and `since` select some."""
        return self._connection.pages("/v1/tasks", "tasks", **query)

    def events(self, *, follow: bool = True, **query: str) -> Iterator[dict[str, Any]]:
        """CloudEvents, selected by `type`, `subject` and `since`. One of the type "resync" says that some were missed."""
        return self._connection.events(follow, query)

    def _upload(self, inputs: Inputs) -> list[dict[str, str]]:
        return [_files.upload(self._connection, _inputs.files(inputs))] if inputs else []

    def _submit(self, body: dict[str, Any], key: str | None, **varying: object) -> Task:
        """The `varying` fields do not make it another task."""
        request_id = uuid.uuid5(uuid.NAMESPACE_URL, json.dumps([key, body], sort_keys=True)) if key else uuid.uuid4()
        body = {**body, **{name: value for name, value in varying.items() if value}}
        try:
            return self.task(self._connection.send("hivemind", "POST", "/v1/tasks", json={"requestId": str(request_id), **body}).json()["uid"])
        except SwarmError as error:
            if error.status == 409 and key:
                # The ID is a hash of all other fields, so the earlier task differs only in the varying ones.
                return self.task(f"{request_id}.1")
            if error.status == 410:
                raise SwarmError(f"{error}; to do the work again, use another key", error.status) from None
            raise
