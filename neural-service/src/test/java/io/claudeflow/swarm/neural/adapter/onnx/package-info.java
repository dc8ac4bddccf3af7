@NullMarked
package io.claudeflow.swarm.neural.adapter.onnx;

import org.jspecify.annotations.NullMarked;
