---
refused: "spec.executor: this release has only shell."
