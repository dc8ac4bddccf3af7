/** {@code swarm task diff}. */
@NullMarked
package io.claudeflow.swarm.cli.task.patch;

import org.jspecify.annotations.NullMarked;
