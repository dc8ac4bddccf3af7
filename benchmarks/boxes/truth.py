"""Says where the text of a document stands, and judges a box, without any code of the swarm. Rectangles are in pixels of the upright page."""
from dataclasses import dataclass
from itertools import groupby
from os.path import commonprefix
from pathlib import Path
from typing import Any, NamedTuple

from PIL import Image, ImageChops, ImageStat

PDF_SCALE = 3
#: A pixel is ink if it differs from the paper by this share of the strongest difference in its rectangle.
INK_CONTRAST = 0.5


class Rectangle(NamedTuple):
    left: float
    top: float
    right: float
    bottom: float

    @property
    def area(self) -> float:
        return (self.right - self.left) * (self.bottom - self.top)

    def pixels(self) -> tuple[int, int, int, int]:
        return round(self.left), round(self.top), round(self.right), round(self.bottom)


@dataclass(frozen=True)
class Unit:
    """A character of a PDF or a word of a receipt. Its text has only small letters and digits."""

    text: str
    at: Rectangle


@dataclass(frozen=True)
class TruePage:
    picture: Image.Image
    units: list[Unit]


def folded(text: str) -> str:
    return "".join(filter(str.isalnum, text.lower()))


def around(units: list[Unit]) -> Rectangle:
    return Rectangle(min(unit.at.left for unit in units), min(unit.at.top for unit in units),
                     max(unit.at.right for unit in units), max(unit.at.bottom for unit in units))


def of_pdf(page: Any) -> TruePage:
    """PDFium draws the page, and gives the outline of each character."""
    bitmap = page.render(scale=PDF_SCALE)
    to_pixels = bitmap.get_posconv(page).to_bitmap
    text = page.get_textpage()
    units = []
    for index in range(text.count_chars()):
        if character := folded(text.get_text_range(index, 1)):
            left, bottom, right, top = text.get_charbox(index)
            (x1, y1), (x2, y2) = to_pixels(left, top), to_pixels(right, bottom)
            units.append(Unit(character, Rectangle(min(x1, x2), min(y1, y2), max(x1, x2), max(y1, y2))))
    return TruePage(bitmap.to_pil().convert("L"), units)


def of_receipt(photo: Path, transcript: Path) -> TruePage:
    """SROIE has a rectangle for each run of words. A run of N words is divided at the N - 1 widest gaps in its ink."""
    picture = Image.open(photo).convert("L")
    units = []
    for line in filter(None, transcript.read_text(errors="replace").splitlines()):
        *corners, text = line.split(",", 8)
        left, top, right, bottom = (int(corners[at]) for at in (0, 1, 4, 5))
        if right <= left or bottom <= top:
            continue
        columns = ink(picture, Rectangle(left, top, right, bottom)).getprojection()[0]
        runs = [[x for x, _ in run] for inked, run in groupby(enumerate(columns, left), lambda column: column[1]) if inked]
        words = text.split()
        if len(runs) >= len(words):
            cuts = sorted(sorted(range(1, len(runs)), key=lambda at: runs[at - 1][-1] - runs[at][0])[:len(words) - 1])
            units += [Unit(folded(word), Rectangle(runs[first][0], top, runs[end - 1][-1] + 1, bottom))
                      for word, first, end in zip(words, [0, *cuts], [*cuts, len(runs)], strict=False) if folded(word)]
    return TruePage(picture, units)


def ink(picture: Image.Image, rectangle: Rectangle) -> Image.Image:
    part = picture.crop(rectangle.pixels())
    paper = ImageStat.Stat(picture.crop(Rectangle(rectangle.left - 4, rectangle.top - 4, rectangle.right + 4, rectangle.bottom + 4).pixels()))
    difference = ImageChops.difference(part, Image.new("L", part.size, int(paper.median[0])))
    least = INK_CONTRAST * ImageStat.Stat(difference).extrema[0][1]
    return difference.point([255 if level > least else 0 for level in range(256)])


def occurrences(page: TruePage, text: str, before: str, after: str) -> list[list[Unit]]:
    """Returns the occurrences of a text whose neighbours in their row agree best with the excerpts."""
    wanted, found = folded(text), []
    for first in range(len(page.units)):
        read, end = "", first
        while end < len(page.units) and len(read) < len(wanted) and wanted.startswith(read):
            read, end = read + page.units[end].text, end + 1
        if wanted and read == wanted:
            found.append(page.units[first:end])

    def agreement(units: list[Unit]) -> int:
        start = units[0].at
        row = sorted((unit for unit in page.units if unit.at.top < (start.top + start.bottom) / 2 < unit.at.bottom), key=lambda unit: unit.at.left)
        left = "^" + "".join(unit.text for unit in row if unit.at.left < start.left)
        right = "".join(unit.text for unit in row if unit.at.left > units[-1].at.left) + "$"
        return len(commonprefix([left[::-1], ("^" + folded(before))[::-1]])) + len(commonprefix([right, folded(after) + "$"]))

    best = max(map(agreement, found), default=0)
    return [units for units in found if agreement(units) == best]


def covered_share(page: TruePage, units: list[Unit], box: Rectangle) -> float:
    """Returns the share of the ink of these units that is within the box."""
    inside = total = 0
    for unit in units:
        if unit.at.area > 0:
            inked = ink(page.picture, unit.at)
            moved = Rectangle(box.left - unit.at.left, box.top - unit.at.top, box.right - unit.at.left, box.bottom - unit.at.top)
            total += inked.histogram()[255]
            inside += inked.crop(moved.pixels()).histogram()[255]
    return inside / total if total else 0


def overhang(units: list[Unit], box: Rectangle) -> float:
    """Returns how far the box reaches beyond the units on its worst side, in heights of their tallest one."""
    true = around(units)
    return max(true.left - box.left, true.top - box.top, box.right - true.right, box.bottom - true.bottom) / max(
        unit.at.bottom - unit.at.top for unit in units)


def shows(page: TruePage, shown: Image.Image) -> bool:
    """Whether a picture has the page's proportions, and resembles the page more than in any other orientation."""
    size = (96, 96)
    true, small = page.picture.resize(size, Image.Resampling.BOX), shown.convert("L").resize(size, Image.Resampling.BOX)

    def distance(picture: Image.Image) -> float:
        return float(ImageStat.Stat(ImageChops.difference(true, picture)).rms[0])

    return (abs(shown.width / shown.height * page.picture.height / page.picture.width - 1) < 0.01
            and all(distance(small) < distance(small.transpose(other)) for other in Image.Transpose))
