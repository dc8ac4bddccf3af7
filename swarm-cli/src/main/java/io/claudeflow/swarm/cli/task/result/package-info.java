/** Prints the result of a task, and downloads its artifacts. */
@NullMarked
package io.claudeflow.swarm.cli.task.result;

import org.jspecify.annotations.NullMarked;
