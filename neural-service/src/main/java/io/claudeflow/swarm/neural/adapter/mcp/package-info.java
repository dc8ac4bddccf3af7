/** Calls the tools of MCP servers with the official SDK. */
@NullMarked
package io.claudeflow.swarm.neural.adapter.mcp;

import org.jspecify.annotations.NullMarked;
