/** The patch of a task: the progress of its candidates, their changes, and {@code swarm task diff}. */
@NullMarked
package io.claudeflow.swarm.cli.task.patch;

import org.jspecify.annotations.NullMarked;
