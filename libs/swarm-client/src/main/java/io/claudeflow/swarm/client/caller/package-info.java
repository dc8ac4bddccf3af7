/**
 * Whoever calls a library: its folder, its variables, and the listener that gets progress, warnings and questions. The command, the MCP server and the
 * console each bring their own listener. Any thread may use these types.
 */
@NullMarked
package io.claudeflow.swarm.client.caller;

import org.jspecify.annotations.NullMarked;
