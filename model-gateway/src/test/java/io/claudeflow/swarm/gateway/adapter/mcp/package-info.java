/** Tests of the clients of MCP servers. */
@NullMarked
package io.claudeflow.swarm.neural.gateway.adapter.mcp;

import org.jspecify.annotations.NullMarked;
