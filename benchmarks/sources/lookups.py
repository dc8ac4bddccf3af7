"""Runs the swarm's lookup on PDFs, for the scripts in this folder."""

import json
import os
import subprocess
import sys
import tempfile
from collections.abc import Iterator
from pathlib import Path
from typing import Any
from xml.etree import ElementTree

HERE = Path(__file__).resolve().parent
PROGRAMS = HERE.parent / "src/main/java/io/claudeflow/swarm/benchmarks/documents"


def look_up(requests: list[dict[str, Any]]) -> list[Any]:
    """Returns what LookUp.java prints for each request. The folder $TEXTS keeps the text of each PDF from one run to the next."""
    with tempfile.TemporaryDirectory() as folder:
        return run_java("LookUp.java", Path(os.environ.get("TEXTS", folder)), requests)


def run_java(program: str, kept: Path, requests: list[dict[str, Any]]) -> list[Any]:
    """Returns what the program prints for each request. Its argument is the folder `kept`."""
    jars = os.pathsep.join(map(str, sorted((HERE.parents[1] / "swarm-cli/target/quick/lib").glob("*.jar"))))
    if not jars:
        sys.exit("nothing is built; run ./swarm version first")
    java = Path(os.environ["JAVA_25"], "bin/java") if "JAVA_25" in os.environ else "java"
    kept.mkdir(parents=True, exist_ok=True)
    printed = subprocess.check_output([java, "-XX:TieredStopAtLevel=1", "-XX:+UseSerialGC", "-cp", jars, PROGRAMS / program, kept],
                                      text=True, input="\n".join(json.dumps(request, default=str) for request in requests))
    return [json.loads(line) for line in printed.split("\n") if line]


def attached_xml(pdf: Path) -> Iterator[ElementTree.Element]:
    with tempfile.TemporaryDirectory() as folder:
        subprocess.run(["pdfdetach", "-saveall", "-o", folder, pdf], check=True, capture_output=True)
        for xml in sorted(Path(folder).glob("*.xml")):
            yield ElementTree.parse(xml).getroot()


def poppler_text(pdf: Path) -> str:
    return subprocess.run(["pdftotext", "-layout", pdf, "-"], check=True, capture_output=True, text=True).stdout
