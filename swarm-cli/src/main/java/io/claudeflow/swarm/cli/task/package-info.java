/** {@code swarm task}. The subpackages have its larger commands, and the options and printers of its commands. */
@NullMarked
package io.claudeflow.swarm.cli.task;

import org.jspecify.annotations.NullMarked;
