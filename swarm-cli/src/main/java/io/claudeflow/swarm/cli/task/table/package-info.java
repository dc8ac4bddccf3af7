/** The commands that print and correct the table of a task. One thread. */
@NullMarked
package io.claudeflow.swarm.cli.task.table;

import org.jspecify.annotations.NullMarked;
