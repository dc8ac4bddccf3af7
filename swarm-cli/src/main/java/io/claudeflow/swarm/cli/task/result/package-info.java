/** Waits for a task, prints its result, and downloads its artifacts. */
@NullMarked
package io.claudeflow.swarm.cli.task.result;

import org.jspecify.annotations.NullMarked;
