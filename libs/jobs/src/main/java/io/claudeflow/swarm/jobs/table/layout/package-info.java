/** Arranges the results of a task as the rows, columns and sheets of a table. It has no side effects. */
@NullMarked
package io.claudeflow.swarm.jobs.table.layout;

import org.jspecify.annotations.NullMarked;
