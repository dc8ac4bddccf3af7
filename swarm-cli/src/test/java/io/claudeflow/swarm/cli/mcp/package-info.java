/** Tests of the MCP server. */
@NullMarked
package io.claudeflow.swarm.cli.mcp;

import org.jspecify.annotations.NullMarked;
