from collections.abc import Callable
from typing import Any


class SwarmError(Exception):
    """The swarm cannot be reached, or has refused a request with this HTTP `status`."""

    def __init__(self, message: str, status: int | None = None) -> None:
        super().__init__(message)
        self.status = status


class TaskFailed(SwarmError):
    """A task has failed or was cancelled."""

    def __init__(self, task: dict[str, Any], name: str | None = None) -> None:
        super().__init__(f"{task.get('message', task['phase'])} (task {name or task['uid']})")
        self.uid: str = task["uid"]
        self.reason: str | None = task.get("reason")
        self.exit_code: int | None = task.get("exitCode")


class ItemsFailed(SwarmError):
    """Some items have failed, and `errors` has their messages by index. In `results`, `map` has None for them, and `extract` a row with the error."""

    def __init__(self, results: list[Any], errors: dict[int, str], name: Callable[[int], str] = str) -> None:
        index, message = next(iter(errors.items()))
        super().__init__(f"{len(errors)} of {len(results)} items have failed; item {name(index)}: {message}")
        self.results = results
        self.errors = errors


class CombineFailed(SwarmError):
    """The question `combine` of `map` has no answer. `results` and `errors` are those of the items, as in ItemsFailed."""

    def __init__(self, results: list[Any], errors: dict[int, str], cause: SwarmError) -> None:
        super().__init__(f"the answers were not combined: {cause}")
        self.results = results
        self.errors = errors


class SwarmWarning(UserWarning):
    """Something of a task was cut, dropped, masked or ignored, or the task waits for a person."""
