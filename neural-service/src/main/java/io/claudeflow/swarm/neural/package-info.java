/** The neural service: stores, runs and trains a swarm's ONNX models. Its APIs run on one Vert.x context, the models on thread pools. */
@NullMarked
package io.claudeflow.swarm.neural;

import org.jspecify.annotations.NullMarked;
