/** {@code swarm model}: stores, runs and trains ONNX models. */
@NullMarked
package io.claudeflow.swarm.cli.model;

import org.jspecify.annotations.NullMarked;
