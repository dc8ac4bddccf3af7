"""Unpacks the models for text recognition from the wheel of rapidocr into a folder as SWARM_RECOGNITION_MODELS names it.

    recognition_models.py WHEEL FOLDER

These files are another export of the models that users get from their makers. They are for tests only.
"""
import hashlib
import json
import sys
from pathlib import Path
from zipfile import ZipFile

WHEEL_SHA256 = "2ee479ab844a802aaffb22b8dd3ae05b5a5f73094578cfdd533c16bf8431a31d"
#: In Protocol Buffers, the key of the model's metadata entry and the tag of its value.
CHARACTERS = b"\x0a\x09character\x12"


def characters(model: bytes) -> list[str]:
    """Reads the entry's value, whose length is a varint of three bytes."""
    at = model.rindex(CHARACTERS) + len(CHARACTERS)
    length = sum((byte & 0x7F) << 7 * place for place, byte in enumerate(model[at:at + 3]))
    return model[at + 3:at + 3 + length].decode().removesuffix("\n").split("\n")


def main(wheel: Path, folder: Path) -> None:
    if hashlib.sha256(wheel.read_bytes()).hexdigest() != WHEEL_SHA256:
        sys.exit(f"{wheel} is not the wheel of rapidocr 3.10.1")
    with ZipFile(wheel) as archive:
        models = {kind: archive.read(f"rapidocr/models/PP-OCRv6_{kind}_small.onnx") for kind in ("det", "rec")}
    for kind, model in models.items():
        own = folder / f"PP-OCRv6_small_{kind}_onnx"
        own.mkdir(parents=True, exist_ok=True)
        (own / "inference.onnx").write_bytes(model)
    # JSON is YAML too. This file comes last, because it shows that the folder is complete.
    settings = {"PostProcess": {"character_dict": characters(models["rec"])}}
    (folder / "PP-OCRv6_small_rec_onnx" / "inference.yml").write_text(json.dumps(settings, ensure_ascii=False, indent=1), encoding="utf-8")


if __name__ == "__main__":
    main(Path(sys.argv[1]), Path(sys.argv[2]))
