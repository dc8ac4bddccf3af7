"""Gets checked patches and tables from a swarm, and runs scripts and prompts on it. See docs/guides/python.md."""

from ._errors import CombineFailed, ItemsFailed, SwarmError, SwarmWarning, TaskFailed
from ._extract import Row, Table
from ._fix import Fix, NotApplied, Unfinished
from ._items import Results
from ._memory import Findings, Memory
from ._sources import Source, Sources
from ._swarm import Swarm
from ._task import Approval, Proof, Task

__all__ = ["Approval", "CombineFailed", "Findings", "Fix", "ItemsFailed", "Memory", "NotApplied", "Proof", "Results", "Row", "Source",
           "Sources", "Swarm", "SwarmError", "SwarmWarning", "Table", "Task", "TaskFailed", "Unfinished"]
