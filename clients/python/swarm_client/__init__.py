"""Runs scripts and prompts on a swarm. See docs/guides/python.md."""

from ._errors import CombineFailed, ItemsFailed, SwarmError, SwarmWarning, TaskFailed
from ._items import Results
from ._memory import Findings, Memory
from ._sources import Source, Sources
from ._swarm import Swarm
from ._task import Approval, Proof, Task

__all__ = ["Approval", "CombineFailed", "Findings", "ItemsFailed", "Memory", "Proof", "Results", "Source", "Sources",
           "Swarm", "SwarmError", "SwarmWarning", "Task", "TaskFailed"]
