"""Where the values of an answer were found. See docs/reference/value-sources.md."""

from dataclasses import dataclass, fields
from typing import Any, Literal


@dataclass(frozen=True)
class Source:
    """The place of one value. `match` is the value as the text has it, between the excerpts `before` and `after`.

    `file` names an attachment, and `column` the field of a row. A value that was found may still be the wrong one.
    """

    found: bool
    file: str | None = None
    page: int | None = None
    line: int | None = None
    column: str | None = None
    before: str = ""
    match: str = ""
    after: str = ""


@dataclass(frozen=True)
class Sources:
    """The values of one answer that were looked up, by JSON pointers such as "/lines/0/price"."""

    status: Literal["found", "toCheck", "notChecked"]
    values: dict[str, Source]

    @property
    def not_found(self) -> list[str]:
        return [pointer for pointer, source in self.values.items() if not source.found]


def source(facts: dict[str, Any]) -> Source:
    """Ignores the fields of later releases."""
    return Source(**{field.name: facts[field.name] for field in fields(Source) if field.name in facts})


def read(sources: dict[str, Any]) -> Sources:
    return Sources(sources["status"], {pointer: source(facts) for pointer, facts in sources["values"].items()})
