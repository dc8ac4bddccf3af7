/** Collects the documents or rows of a table, and divides them into parts that each fit one task. One thread; the methods block. */
@NullMarked
package io.claudeflow.swarm.jobs.extract.items;

import org.jspecify.annotations.NullMarked;
