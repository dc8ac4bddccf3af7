"""Decides which documents each table has, and which of their answers are wrong."""
from collections.abc import Iterator, Sequence
from dataclasses import dataclass
from itertools import cycle, islice
from random import Random

import corpus
from corpus import Sample
from errors import KINDS, TOGETHER, Kind

ORDINARY, THREE_ROWS, MOSTLY_WRONG, ALIKE, PICTURES = "ordinary", "three rows", "mostly wrong", "mostly wrong alike", "PDFs as pictures"
#: The shares of the documents that get a mistake.
FEW, MOST = 0.25, 0.75
#: Each group of three documents is made so often with one mistake.
MISTAKES_PER_THREE = 4


@dataclass(frozen=True)
class Row:
    """A document of a table. `right` is the document from which a mistake or a duplicate was made."""

    sample: Sample
    right: Sample
    kind: Kind | None = None


@dataclass(frozen=True)
class Table:
    setting: str
    rows: list[Row]

    @property
    def has_mistakes(self) -> bool:
        return any(row.kind for row in self.rows)


class Dealer:
    """Takes the kinds in turn, and gives no document the same kind of mistake twice."""

    def __init__(self, samples: Sequence[Sample], kinds: Sequence[Kind], random: Random) -> None:
        self.samples = samples
        self.decks = [[Row(wrong, sample, kind) for sample in random.sample(samples, len(samples)) if (wrong := kind.make(sample, random))]
                      for kind in random.sample(kinds, len(kinds))]
        self.turns = cycle(self.decks)

    def draw(self, taken: dict[str, Row]) -> Row | None:
        for deck in islice(self.turns, len(self.decks)):
            if row := next((row for row in deck if row.right.name not in taken), None):
                deck.remove(row)
                return row
        return None

    def tables(self, setting: str, count: int, mistakes: int) -> Iterator[Table]:
        for _ in range(count):
            taken: dict[str, Row] = {}
            while len(taken) < mistakes and (row := self.draw(taken)):
                taken[row.right.name] = row
            if taken:
                # A duplicate has a name of its own, so its original stays in the table.
                rows = {sample.name: Row(sample, sample) for sample in self.samples} | {row.sample.name: row for row in taken.values()}
                yield Table(setting, list(rows.values()))


def all_right(setting: str, samples: Sequence[Sample]) -> Table:
    return Table(setting, [Row(sample, sample) for sample in samples])


def plan(samples: list[Sample], count: int, random: Random) -> Iterator[Table]:
    """`count` is the number of ordinary tables with mistakes. A table without mistakes precedes the tables that are compared with it."""
    yield all_right(ORDINARY, samples)
    if any(sample.picture for sample in samples):
        yield all_right(PICTURES, [corpus.as_picture(sample) or sample for sample in samples])
    yield from Dealer(samples, KINDS, random).tables(ORDINARY, count, max(1, round(FEW * len(samples))))
    together = [kind for kind in KINDS if kind.group in TOGETHER]
    yield from Dealer(samples, together, random).tables(MOSTLY_WRONG, max(1, count // 6), round(MOST * len(samples)))
    alike = [kind for kind in KINDS if kind.name in ("the net amount for the total", "the opening balance for the closing one")]
    yield from Dealer(samples, alike, random).tables(ALIKE, 1, round(MOST * len(samples)))
    for _ in range(max(1, count // 6)):
        three = random.sample(samples, 3)
        yield all_right(THREE_ROWS, three)
        yield from Dealer(three, together, random).tables(THREE_ROWS, MISTAKES_PER_THREE, 1)
