/** Calls the tools of MCP servers with the official SDK. */
@NullMarked
package io.claudeflow.swarm.gateway.adapter.mcp;

import org.jspecify.annotations.NullMarked;
