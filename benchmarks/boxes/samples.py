"""Writes the documents of the benchmark: public PDFs and receipts, of which most are turned in some way."""
import json
from collections.abc import Iterator
from dataclasses import dataclass
from pathlib import Path
from typing import Any

import known
import pypdfium2
import truth
from corpus import LABELS
from PIL import ExifTags, Image

#: The value of the tag Orientation for a picture that is stored turned counterclockwise by so many degrees.
EXIF_ORIENTATIONS = {90: 6, 180: 3, 270: 8}
#: Each way to store a receipt has the degrees by which its pixels are turned, and whether a tag says so.
PHOTO_FORMS = [(0, False), (90, False), (90, True), (180, False), (0, False), (270, True), (270, False), (180, True)]
SCAN_FORMATS = ["pdf", "tif", "png"]
TURNS = [0, 90, 180, 270]
CROPPED_POINTS = 12


@dataclass(frozen=True)
class Sample:
    group: str
    file: Path
    turned: bool
    answer: dict[str, Any]
    pages: list[truth.TruePage]


def invoices(checkouts: Path, half: int, folder: Path, scans: int) -> Iterator[Sample]:
    """Takes every second invoice that the checkouts have. Some of those with one page are also stored as scans."""
    labels = map(json.loads, (LABELS / "tuning/invoices.jsonl").read_text(encoding="utf-8").splitlines())
    present = [(file, label["answer"]) for label in labels if (file := checkouts / label["source"] / label["path"]).is_file()]
    scanned = []
    for number, (file, answer) in enumerate(present[half::2]):
        pdf = pypdfium2.PdfDocument(file)
        if number % 3 == 2:
            for page in pdf:
                left, bottom, right, top = page.get_cropbox()
                page.set_cropbox(left + CROPPED_POINTS, bottom + 2 * CROPPED_POINTS, right, top - CROPPED_POINTS)
        pages = [truth.of_pdf(page) for page in pdf]
        turn = TURNS[number % len(TURNS)]
        for page in pdf:
            page.set_rotation((page.get_rotation() + turn) % 360)
        pdf.save(written := folder / f"invoice-{number}-{turn}.pdf")
        yield Sample("PDF", written, turn > 0, answer, pages)
        if len(pages) == 1:
            scanned.append((answer, pages))
    for number, (answer, pages) in enumerate(spread(scanned, scans)):
        turn = TURNS[number % len(TURNS)]
        written = folder / f"scan-{number}-{turn}.{SCAN_FORMATS[number % len(SCAN_FORMATS)]}"
        # A date in the file would give it a new recognition in each run.
        pages[0].picture.rotate(turn, expand=True).save(written, resolution=72 * truth.PDF_SCALE, creationDate=None, modDate=None)
        yield Sample("scan", written, turn > 0, answer, pages)


def receipts(sroie: Path, half: int, folder: Path, count: int) -> Iterator[Sample]:
    documents = sorted(known.sroie(sroie, pictures=True), key=lambda document: document.name)
    for number, document in enumerate(spread(documents[half::2], count)):
        stem = Path(document.name).stem
        page = truth.of_receipt(sroie / "data/img" / document.name, sroie / "data/box" / f"{stem}.csv")
        turn, tagged = PHOTO_FORMS[number % len(PHOTO_FORMS)]
        tags = Image.Exif()
        if tagged:
            tags[ExifTags.Base.Orientation] = EXIF_ORIENTATIONS[turn]
        written = folder / f"receipt-{stem}-{turn}{'-tagged' * tagged}.jpg"
        Image.open(sroie / "data/img" / document.name).rotate(turn, expand=True).save(written, quality=92, exif=tags)
        address = json.loads((sroie / "data/key" / f"{stem}.json").read_text(encoding="utf-8")).get("address")
        yield Sample("photo", written, turn > 0, document.known | {"address": address}, [page])


def spread[T](items: list[T], count: int) -> list[T]:
    return items[::max(1, len(items) // count)][:count] if count else []
