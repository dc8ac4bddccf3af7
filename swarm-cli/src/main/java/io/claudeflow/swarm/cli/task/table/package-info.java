/** The table of a task: its items or repositories, their results, and {@code swarm task items}. One thread. */
@NullMarked
package io.claudeflow.swarm.cli.task.table;

import org.jspecify.annotations.NullMarked;
