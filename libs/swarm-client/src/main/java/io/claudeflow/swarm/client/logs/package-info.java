/** Reads the logs of pods and the output of tasks, and passes them to a LogSink. The calls block. */
@NullMarked
package io.claudeflow.swarm.client.logs;

import org.jspecify.annotations.NullMarked;
