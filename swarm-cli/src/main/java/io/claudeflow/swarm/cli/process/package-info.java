/** The process that a command runs in: its environment, its version and its exit codes. Any thread. */
@NullMarked
package io.claudeflow.swarm.cli.process;

import org.jspecify.annotations.NullMarked;
