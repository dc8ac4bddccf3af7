"""Tests the labels, the mistakes and the tables of `mistakes`, without a swarm."""
import json
import sys
import unittest
from pathlib import Path
from random import Random
from typing import Any

sys.path.append(str(Path(__file__).resolve().parents[1] / "fix"))

import corpus
import errors
import known
import marks
import plans
from corpus import Sample
from programs import Stop

LINES = [{"description": "Chair", "quantity": 2, "price": 5, "amount": 10}, {"description": "Refund", "quantity": 1, "price": -4, "amount": -4}]
INVOICE = {"seller": "A", "buyer": "B", "number": "7", "net": 6, "tax": 1.2, "total": 7.2, "lines": LINES}


def invoices(count: int) -> list[Sample]:
    return [Sample(f"{number:02}.pdf", b"%d" % number, INVOICE, {"number": "8"}, b"picture") for number in range(count)]


def labels(half: str, kind: str) -> list[dict[str, Any]]:
    return [json.loads(line) for line in (corpus.LABELS / half / f"{kind}.jsonl").read_text(encoding="utf-8").splitlines()]


class LabelsTest(unittest.TestCase):
    def test_the_sets_share_no_document_and_have_all_fields(self) -> None:
        for kind, fields in corpus.FIELDS.items():
            both = labels("tuning", kind) + labels("aside", kind)
            self.assertEqual(len(both), len({label["sha256"] for label in both}))
            self.assertEqual({tuple(known.types_of_fields(fields))}, {tuple(label["answer"]) for label in both})

    def test_the_sets_share_no_repository_of_invoices(self) -> None:
        tuning, aside = ({label["source"] for label in labels(half, "invoices")} for half in ("tuning", "aside"))
        self.assertEqual(set(), tuning & aside)

    def test_each_statement_that_is_set_aside_adds_up(self) -> None:
        for label in labels("aside", "statements"):
            answer = label["answer"]
            self.assertAlmostEqual(answer["closing"], answer["opening"] + sum(line["amount"] for line in answer["lines"]), 2, label["path"])


class MistakesTest(unittest.TestCase):
    def amounts(self, name: str) -> list[float]:
        wrong = next(kind for kind in errors.KINDS if kind.name == name).make(invoices(1)[0], Random(1))
        return [line["amount"] for line in wrong.answer["lines"]] if wrong else []

    def test_amounts_come_from_their_neighbours(self) -> None:
        names = ("the price for the amount", "the amount of the next row", "the sign of the next row", "two amounts are exchanged",
                 "the balance for the amount")
        self.assertEqual([[5, -4], [-4, -4], [-10, -4], [-4, 10], []], [self.amounts(name) for name in names])

    def test_a_wrong_digit_leaves_no_leading_zero(self) -> None:
        self.assertEqual(8 + 3 * 9, len(set(errors.with_wrong_digit(12.5))))
        self.assertEqual([-10.05], errors.with_swapped_digits(-10.5))


class PlanTest(unittest.TestCase):
    def test_a_row_differs_from_its_document_exactly_if_it_has_a_mistake(self) -> None:
        for table in plans.plan(invoices(12), 12, Random(1)):
            for row in table.rows:
                self.assertEqual(row.kind is not None, (row.sample.answer, row.sample.content) != (row.right.answer, row.right.content))

    def test_a_duplicate_follows_its_right_original(self) -> None:
        pairs = [(row, table) for table in plans.plan(invoices(12), 12, Random(1)) for row in table.rows if row.sample.name != row.right.name]
        self.assertTrue(pairs)
        for row, table in pairs:
            self.assertIn(plans.Row(row.right, row.right), table.rows)
            self.assertLess(row.right.name, row.sample.name)

    def test_the_seed_decides_the_tables(self) -> None:
        first, again, other = (list(plans.plan(invoices(12), 6, Random(seed))) for seed in (1, 1, 2))
        self.assertEqual(first, again)
        self.assertNotEqual(first, other)


class MarksTest(unittest.TestCase):
    def test_a_document_is_clean_only_if_all_its_rows_were_checked(self) -> None:
        for statuses, state in ((["found", "toCheck"], marks.MARKED), (["found", "notChecked"], marks.NOT_CHECKED),
                                ([None], marks.NOT_CHECKED), (["found", "found"], marks.CLEAN)):
            self.assertEqual(state, marks.verdict([{"status": status, "cells": {}} for status in statuses]).state)

    def test_a_failed_document_is_no_result(self) -> None:
        with self.assertRaises(Stop):
            marks.verdict([{"item": "a.pdf", "error": "refused"}])

    def test_the_model_dismisses_all_suspected_lines_but_the_missing_one(self) -> None:
        prompt = "<data>\n[#1]\nSum 110,00\n[#2]\nSeat 2 5,00 10,00\n[#3]\nCHAIR\n</data>\nChair"
        self.assertEqual([1], marks.dismissed(prompt, LINES[:1]))
        self.assertEqual([1, 2, 3], marks.dismissed(prompt, []))
