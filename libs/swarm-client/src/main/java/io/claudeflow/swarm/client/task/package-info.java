/** Finds, creates and reads tasks, and waits for them. The commands, the console and the MCP server share it. Blocking. */
@NullMarked
package io.claudeflow.swarm.client.task;

import org.jspecify.annotations.NullMarked;
