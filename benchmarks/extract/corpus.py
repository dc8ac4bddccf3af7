"""The public documents of `mistakes`: reads their labels, finds their files in checkouts, and makes their duplicates."""
import hashlib
import json
import re
from dataclasses import dataclass
from pathlib import Path
from typing import Any

from programs import Stop, output

LABELS = Path(__file__).resolve().parent / "labels"
AMOUNTS = "net:number, tax:number, total:number, lines[](description, quantity:number, price:number, amount:number)"
#: The fields of each type of document.
FIELDS = {"invoices": f"seller, buyer, number, date:date, {AMOUNTS}",
          "receipts": f"seller, number, date:date, {AMOUNTS}",
          "statements": "bank, opening:number, closing:number, lines[](date:date, description, amount:number, balance:number)"}
PICTURE_DPI = 150


@dataclass(frozen=True)
class Sample:
    """A document with its right answer. `neighbour` has a field with another value of the page, such as the due date for the date."""

    name: str
    content: bytes
    answer: dict[str, Any]
    neighbour: dict[str, Any] | None = None
    picture: bytes | None = None


def read(checkouts: Path, half: str, kind: str) -> list[Sample]:
    """`half` is `tuning` or `aside`. The repository OWNER/NAME is expected in the folder OWNER/NAME of `checkouts`."""
    samples = []
    for number, line in enumerate((LABELS / half / f"{kind}.jsonl").read_text(encoding="utf-8").splitlines(), 1):
        label = json.loads(line)
        file = checkouts.resolve() / label["source"] / label["path"]
        if not file.is_file() or hashlib.sha256(content := file.read_bytes()).hexdigest() != label["sha256"]:
            raise Stop(f"{file} is missing or has changed. Check out {label['source']} there, at the commit that the README names.")
        name = f"{number:02}-" + re.sub(r"[^A-Za-z0-9.]+", "-", file.name)
        samples.append(Sample(name, content, label["answer"], label.get("neighbour"), picture_of(file)))
    return samples


def picture_of(file: Path) -> bytes | None:
    """Returns a PDF of one page as a PNG, and None for any other document."""
    if file.suffix != ".pdf" or not re.search(rb"^Pages: +1$", output(["pdfinfo", file], file.parent), re.MULTILINE):
        return None
    return output(["pdftoppm", "-png", "-gray", "-singlefile", "-r", str(PICTURE_DPI), file], file.parent)


def as_picture(sample: Sample) -> Sample | None:
    """The name of a duplicate sorts after the names of all originals."""
    return Sample(f"picture-{Path(sample.name).stem}.png", sample.picture, sample.answer) if sample.picture else None


def saved_again(sample: Sample) -> Sample:
    """Returns the same document with other bytes, as from a second download."""
    return Sample(f"second-{sample.name}", sample.content + b"\n", sample.answer)
