/** Reads a table as a series over time, or as rows of numbers, for the models of the neural service. Pure. */
@NullMarked
package io.claudeflow.swarm.tables.series;

import org.jspecify.annotations.NullMarked;
