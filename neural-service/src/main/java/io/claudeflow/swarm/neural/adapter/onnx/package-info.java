/** DJL with ONNX Runtime and the tokenizers, the ONNX file format, and the graphs for training. Called on worker threads. */
@NullMarked
package io.claudeflow.swarm.neural.adapter.onnx;

import org.jspecify.annotations.NullMarked;
