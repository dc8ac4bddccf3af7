/** Measures the neural service beside ONNX Runtime alone. */
@NullMarked
package io.claudeflow.swarm.benchmarks.neural;

import org.jspecify.annotations.NullMarked;
