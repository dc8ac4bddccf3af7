/** The swarm as an MCP server. Its tools use the code of the commands, within the limits for an assistant. Calls block, and may overlap. */
@NullMarked
package io.claudeflow.swarm.cli.mcp;

import org.jspecify.annotations.NullMarked;
