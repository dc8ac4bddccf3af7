/** Tests of the clients of MCP servers. */
@NullMarked
package io.claudeflow.swarm.gateway.adapter.mcp;

import org.jspecify.annotations.NullMarked;
