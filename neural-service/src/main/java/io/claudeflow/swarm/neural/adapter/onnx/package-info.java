/** ONNX Runtime, and the graphs that it runs for training. Called on worker threads. */
@NullMarked
package io.claudeflow.swarm.neural.adapter.onnx;

import org.jspecify.annotations.NullMarked;
