/** {@code swarm model}: stores, runs and trains ONNX models, and reads the series, rows and JSON that they get. */
@NullMarked
package io.claudeflow.swarm.cli.model;

import org.jspecify.annotations.NullMarked;
