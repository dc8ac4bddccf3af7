/** Reads tables as people save them, for the commands that take series, rows of numbers and traces. One thread. */
@NullMarked
package io.claudeflow.swarm.cli.csv;

import org.jspecify.annotations.NullMarked;
