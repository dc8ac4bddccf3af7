/** SwarmTasks on the command line: creates them, waits for them, and derives the exit code of a command that waits. Blocking. */
@NullMarked
package io.claudeflow.swarm.cli.task;

import org.jspecify.annotations.NullMarked;
