/** Reads and holds what belongs to the runs of a task, but is too large for the list that the hive-mind returns. One thread; the methods block. */
@NullMarked
package io.claudeflow.swarm.jobs.table.runs;

import org.jspecify.annotations.NullMarked;
