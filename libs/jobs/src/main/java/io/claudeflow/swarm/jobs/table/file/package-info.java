/** Writes a table to a file without losing what the earlier file had. The methods block. */
@NullMarked
package io.claudeflow.swarm.jobs.table.file;

import org.jspecify.annotations.NullMarked;
