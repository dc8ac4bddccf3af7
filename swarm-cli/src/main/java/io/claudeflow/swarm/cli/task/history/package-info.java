/** Prints the history of tasks as a table. */
@NullMarked
package io.claudeflow.swarm.cli.task.history;

import org.jspecify.annotations.NullMarked;
