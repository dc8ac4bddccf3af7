/** The items of a new task: their names and their data, the pattern that selects them, and a sample of them. Pure, apart from reading files. */
@NullMarked
package io.claudeflow.swarm.jobs.table.items;

import org.jspecify.annotations.NullMarked;
