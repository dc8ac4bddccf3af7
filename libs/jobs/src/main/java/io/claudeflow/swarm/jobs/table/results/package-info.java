/** Reads the results of one task or of all parts of a table from a swarm, and stores and applies their corrections. One thread; the methods block. */
@NullMarked
package io.claudeflow.swarm.jobs.table.results;

import org.jspecify.annotations.NullMarked;
