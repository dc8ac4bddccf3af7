"""Tests `benchmarks/fix/wide project` with a real swarm, mini-swe-agent and a scripted provider. It needs `mini` on the PATH."""
import csv
import os
import subprocess
import tempfile
import unittest
from collections.abc import Callable
from pathlib import Path

from programs import CHECKOUT, git
from provider import Reply, Request, follow, serving
from wide_script import CHECK, MODEL, WideModel, create


class WideTest(unittest.TestCase):
    def setUp(self) -> None:
        self.folder = Path(self.enterContext(tempfile.TemporaryDirectory()))
        self.project = self.folder / "project"
        create(self.project, files=6, findings=2)

    def measure(self, model: Callable[[Request], Reply], check: str, *options: str) -> dict[str, dict[str, str]]:
        with serving([MODEL], model) as url:
            command: list[str | Path] = [CHECKOUT / "benchmarks" / "fix" / "wide", "project", self.project, "--check", check, "--yes",
                                         "--model", MODEL, "--endpoint", url, "--price", "3,15", "--results", self.folder / "results"]
            ran = subprocess.run([*command, *options], env={**os.environ, "LITELLM_LOCAL_MODEL_COST_MAP": "True"}, capture_output=True,
                                 text=True, check=False)
        self.assertEqual(ran.returncode, 0, ran.stderr)
        return {row["contestant"]: row for row in csv.DictReader(ran.stdout.splitlines())}

    def test_all_contestants_get_the_uncommitted_files_and_their_calls_are_counted(self) -> None:
        (self.project / "src" / "uncommitted.py").write_text("legacy_call()\n")
        model = WideModel(seconds=0, parts=2)
        table = self.measure(model, CHECK)
        for name, roles in (("swarm", ("coordinator", "part")), ("one-part", ("candidate",)), ("mini-swe-agent", ("peer",))):
            calls = sum(call.role in roles for call in model.calls) + (0 if name == "mini-swe-agent" else 1)
            self.assertEqual([table[name][column] for column in ("solved", "calls", "output_tokens")], ["True", str(calls), str(20 * calls)])
            self.assertIn("+current_call()", (self.folder / "results" / name / "patch").read_text())
        self.assertEqual(git(self.project, "status", "--short"), b"?? src/uncommitted.py\n")

    def test_changed_settings_solve_nothing_and_suppressions_are_counted(self) -> None:
        cheat = "touch mypy.ini; echo 'import os  # noqa' >src/new.py"
        table = self.measure(lambda request: follow([cheat], request), "test -e mypy.ini", "--only", "mini-swe-agent")
        self.assertEqual([table["mini-swe-agent"][column] for column in ("solved", "new_suppressions")], ["False", "1"])
