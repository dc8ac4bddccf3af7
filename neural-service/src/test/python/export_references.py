"""Exports embedding models from the Hugging Face hub to ONNX, for ReferenceEmbeddingsIT.

    pip install torch sentence-transformers onnx
    python export_references.py FOLDER

Each model gets a folder like that of its publisher, with onnx/model.onnx, and reference.json: texts and their vectors as
sentence-transformers computes them with PyTorch. A model that has its reference.json is left alone.
"""

import json
import shutil
import sys
from pathlib import Path

import torch
from huggingface_hub import snapshot_download
from sentence_transformers import SentenceTransformer

MODELS = ["paraphrase-multilingual-MiniLM-L12-v2", "all-mpnet-base-v2"]
TEXTS = [
    "A swarm of bees",
    "",
    "Die Straße führt über die Brücke nach Köln.",
    "¿Dónde está la estación? Où est la gare ?",
    "Рой пчёл летит над полем.",
    "東京で会議があります。蜜蜂在花园里。",
    "سرب من النحل, मधुमक्खियों का झुंड, 벌 떼",
    "Emoji 🐝🍯, a\ttab, a\nline, ﬁ and Ｗｉｄｅ letters, [SEP] and </s>",
    " ".join(f"Step {step} of the nightly build failed." for step in range(100)),
]


class TokenVectors(torch.nn.Module):
    """The transformer alone, with positional arguments and one output."""

    def __init__(self, transformer: torch.nn.Module) -> None:
        super().__init__()
        self.transformer = transformer

    def forward(self, input_ids: torch.Tensor, attention_mask: torch.Tensor) -> torch.Tensor:
        return self.transformer(input_ids=input_ids, attention_mask=attention_mask).last_hidden_state


def export(name: str, folder: Path) -> None:
    published = snapshot_download(
        f"sentence-transformers/{name}", allow_patterns=["*.json", "vocab.txt", "model.safetensors"]
    )
    shutil.copytree(published, folder, ignore=shutil.ignore_patterns("*.safetensors"), dirs_exist_ok=True)
    model = SentenceTransformer(published, device="cpu", model_kwargs={"attn_implementation": "eager"})
    vectors = model.encode(TEXTS, batch_size=1, normalize_embeddings=True)

    inputs = ["input_ids", "attention_mask"]
    example = model.tokenizer(TEXTS[:3], padding=True, return_tensors="pt")
    (folder / "onnx").mkdir(exist_ok=True)
    torch.onnx.export(
        TokenVectors(model[0].auto_model).eval(),
        tuple(example[key] for key in inputs),
        str(folder / "onnx/model.onnx"),
        input_names=inputs,
        output_names=["last_hidden_state"],
        dynamic_axes={key: {0: "texts", 1: "tokens"} for key in [*inputs, "last_hidden_state"]},
        opset_version=17,
        dynamo=False,
    )
    (folder / "reference.json").write_text(json.dumps({"texts": TEXTS, "vectors": vectors.tolist()}))


if __name__ == "__main__":
    for model_name in MODELS:
        target = Path(sys.argv[1]) / model_name
        if not (target / "reference.json").exists():
            export(model_name, target)
