"""The kinds of mistakes, and how each one changes a right answer."""
import copy
from collections.abc import Callable
from dataclasses import dataclass, replace
from itertools import pairwise
from random import Random
from typing import Any

import corpus
from corpus import Sample

Answer = dict[str, Any]
#: Returns the answers that a mistake can make of a sample's answer. The list is empty if the mistake does not apply.
Variants = Callable[[Sample], list[Answer]]
#: The groups whose mistakes are added up as "sums, rows and duplicates".
TOGETHER = ("sums", "rows", "duplicates")


@dataclass(frozen=True)
class Kind:
    """`make` returns the sample with a wrong answer, or a duplicate under another name, or None if the mistake does not apply."""

    group: str
    name: str
    make: Callable[[Sample, Random], Sample | None]


def in_answer(group: str, name: str, variants: Variants) -> Kind:
    def make(sample: Sample, random: Random) -> Sample | None:
        wrong = [answer for answer in variants(sample) if answer != sample.answer]
        return replace(sample, answer=random.choice(wrong)) if wrong else None

    return Kind(group, name, make)


def with_wrong_digit(amount: float) -> list[float]:
    """Returns each amount that differs in one digit, without a leading zero."""
    text = f"{amount:.2f}"
    return numbers([text[:at] + digit + text[at + 1:] for at, old in enumerate(text) if old.isdigit() for digit in "0123456789"], text)


def with_swapped_digits(amount: float) -> list[float]:
    text = f"{amount:.2f}"
    return numbers([text[:at] + text[at + 1] + text[at] + text[at + 2:] for at in range(len(text) - 1) if text[at:at + 2].isdigit()], text)


def numbers(texts: list[str], original: str) -> list[float]:
    return [float(text) for text in texts if text != original and f"{float(text):.2f}" == text]


def in_total(change: Callable[[float], list[float]]) -> Variants:
    def variants(sample: Sample) -> list[Answer]:
        field = "closing" if "closing" in sample.answer else "total"
        return [sample.answer | {field: amount} for amount in change(sample.answer[field])]

    return variants


def copied(source: str, target: str) -> Variants:
    return lambda sample: [] if sample.answer.get(source) is None else [sample.answer | {target: sample.answer[source]}]


def with_amounts(answer: Answer, amounts: dict[int, float]) -> Answer:
    changed = copy.deepcopy(answer)
    for at, amount in amounts.items():
        changed["lines"][at]["amount"] = amount
    return changed


def without_a_line(sample: Sample) -> list[Answer]:
    lines = sample.answer["lines"]
    return [sample.answer | {"lines": lines[:at] + lines[at + 1:]} for at in range(len(lines)) if len(lines) > 1]


def with_a_line_twice(sample: Sample) -> list[Answer]:
    lines = sample.answer["lines"]
    return [sample.answer | {"lines": lines[:at + 1] + lines[at:]} for at in range(len(lines))]


def as_amount(column: str) -> Variants:
    return lambda sample: [with_amounts(sample.answer, {at: line[column]}) for at, line in enumerate(sample.answer["lines"])
                           if line.get(column) is not None]


def from_next_row(change: Callable[[int, float, float], dict[int, float]]) -> Variants:
    """`change` gets the index and the amount of a line and the amount of the next line, and returns new amounts by their indexes."""
    return lambda sample: [with_amounts(sample.answer, change(at, line["amount"], following["amount"]))
                           for at, (line, following) in enumerate(pairwise(sample.answer["lines"]))]


def with_an_empty_cell(sample: Sample) -> list[Answer]:
    return [sample.answer | {field: None} for field in sample.answer if field != "lines"]


def with_parties_exchanged(sample: Sample) -> list[Answer]:
    answer = sample.answer
    return [answer | {"seller": answer["buyer"], "buyer": answer["seller"]}] if "buyer" in answer else []


KINDS = (
    in_answer("digits", "a wrong digit in the total", in_total(with_wrong_digit)),
    in_answer("digits", "swapped digits in the total", in_total(with_swapped_digits)),
    in_answer("sums", "the net amount for the total", copied("net", "total")),
    in_answer("sums", "the opening balance for the closing one", copied("opening", "closing")),
    in_answer("sums", "a line is missing", without_a_line),
    in_answer("sums", "a line is doubled", with_a_line_twice),
    in_answer("sums", "the price for the amount", as_amount("price")),
    in_answer("sums", "the balance for the amount", as_amount("balance")),
    in_answer("rows", "the amount of the next row", from_next_row(lambda at, _, other: {at: other})),
    in_answer("rows", "the sign of the next row", from_next_row(lambda at, own, other: {at: -own} if own * other < 0 else {})),
    in_answer("rows", "two amounts are exchanged", from_next_row(lambda at, own, other: {at: other, at + 1: own})),
    Kind("duplicates", "a PDF and its picture", lambda sample, _: corpus.as_picture(sample)),
    Kind("duplicates", "a file that was saved again", lambda sample, _: corpus.saved_again(sample)),
    in_answer("empty cells", "an empty cell", with_an_empty_cell),
    in_answer("fields", "a neighbouring field", lambda sample: [sample.answer | (sample.neighbour or {})]),
    in_answer("fields", "the buyer for the seller", with_parties_exchanged),
)
