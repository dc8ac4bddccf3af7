/** Finds, creates and reads tasks, and waits for them. The commands, the console and the MCP server share it. Blocking. */
@NullMarked
package io.claudeflow.swarm.cli.task.client;

import org.jspecify.annotations.NullMarked;
