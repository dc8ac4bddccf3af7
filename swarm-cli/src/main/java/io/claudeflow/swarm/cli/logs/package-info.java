/** {@code swarm logs}: prints the logs of pods and the output of tasks. */
@NullMarked
package io.claudeflow.swarm.cli.logs;

import org.jspecify.annotations.NullMarked;
