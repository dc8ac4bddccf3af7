/** What the model gateway needs from its surroundings: MCP servers and metrics. Any thread. */
@NullMarked
package io.claudeflow.swarm.gateway.port;

import org.jspecify.annotations.NullMarked;
