/** The swarm as an MCP server. Its tools call the libraries, within the limits for an assistant, and share the printers of the commands. Calls block, and may overlap. */
@NullMarked
package io.claudeflow.swarm.cli.mcp;

import org.jspecify.annotations.NullMarked;
