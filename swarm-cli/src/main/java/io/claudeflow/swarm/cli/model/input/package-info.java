/** Reads the series, rows of numbers and JSON that ONNX models get. One thread. */
@NullMarked
package io.claudeflow.swarm.cli.model.input;

import org.jspecify.annotations.NullMarked;
