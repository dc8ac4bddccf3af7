/** What the features need from ONNX Runtime, the volume and the network. All methods block, and are called on worker threads. */
@NullMarked
package io.claudeflow.swarm.neural.port;

import org.jspecify.annotations.NullMarked;
