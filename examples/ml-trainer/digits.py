"""The steps of a search for a classifier of handwritten digits. Each works on the files in the current folder.

The data are UCI's "Optical Recognition of Handwritten Digits" (Alpaydin and Kaynak, 1998; CC BY 4.0), which come with scikit-learn.
"""
import base64
import json
import os
import sys
import warnings
from pathlib import Path
from typing import TypeAlias

import numpy as np
import onnx
import onnxruntime
from numpy.typing import NDArray
from onnxruntime.quantization import quantize_dynamic
from sklearn.datasets import load_digits
from sklearn.neural_network import MLPClassifier

Images: TypeAlias = NDArray[np.float32]
Labels: TypeAlias = NDArray[np.int64]
EPOCHS = 60


def split() -> dict[str, tuple[Images, Labels]]:
    """The test part is held out: no choice depends on it."""
    images, labels = load_digits(return_X_y=True)
    parts = np.split(np.random.default_rng(1).permutation(len(labels)), [1100, 1450])
    return {name: ((images[rows] / 16).astype(np.float32), labels[rows])
            for name, rows in zip(("train", "validation", "test"), parts, strict=True)}


def load(part: str) -> tuple[Images, Labels]:
    data = np.load(f"{part}.npz")
    return data["images"], data["labels"]


def accuracy(model: str, part: str) -> float:
    images, labels = load(part)
    return float((onnxruntime.InferenceSession(model).run(None, {"images": images})[0].argmax(1) == labels).mean())


def prepare() -> None:
    for name, (images, labels) in split().items():
        np.savez(name, images=images, labels=labels)


def train(trial: str) -> None:
    units, rate = trial.split("x")
    with warnings.catch_warnings(action="ignore"):
        network = MLPClassifier([int(units)], learning_rate_init=float(rate), max_iter=EPOCHS, random_state=1).fit(*load("train"))
    model = onnx.parser.parse_model("""
        <ir_version: 8, opset_import: ["" : 17]>
        digits (float[N, 64] images) => (float[N, 10] scores) {
            product = MatMul(images, w0)
            sum = Add(product, b0)
            hidden = Relu(sum)
            votes = MatMul(hidden, w1)
            scores = Add(votes, b1)
        }""")
    for name, weights in zip(("w0", "w1", "b0", "b1"), network.coefs_ + network.intercepts_, strict=True):
        model.graph.initializer.append(onnx.numpy_helper.from_array(weights.astype(np.float32), name))
    onnx.save(model, f"{trial}.onnx")


def validate(trial: str) -> None:
    print(trial, round(accuracy(f"{trial}.onnx", "validation"), 3))


def optimize(results: str) -> None:
    """Quantizes the best model to 8 bits. Prints a report, and the model in Base64 as the last line."""
    scores = {trial: float(score) for trial, score in map(str.split, json.loads(results))}
    best = max(scores, key=lambda trial: scores[trial])
    quantize_dynamic(f"{best}.onnx", "best.onnx")
    print("Accuracy on the validation data:", scores)
    print(f"The best trial is {best}. Quantized, it has {os.path.getsize('best.onnx')} instead of {os.path.getsize(f'{best}.onnx')} bytes.")
    print(f"Accuracy on held-out data, first trial: {accuracy(f'{next(iter(scores))}.onnx', 'test'):.3f}")
    print(base64.b64encode(Path("best.onnx").read_bytes()).decode())


def images() -> None:
    """Prints the held-out images as CSV, for the served model."""
    np.savetxt(sys.stdout, split()["test"][0], delimiter=",", fmt="%g")


def score() -> None:
    """Reads the served model's answer for those images."""
    scores: NDArray[np.float64] = np.reshape(json.load(sys.stdin)["outputs"][0]["data"], (-1, 10))
    print(f"Accuracy on held-out data, served model: {(scores.argmax(1) == split()['test'][1]).mean():.3f}")


if __name__ == "__main__":
    globals()[sys.argv[1]](*sys.argv[2:])
