/** What the model gateway needs from its surroundings: MCP servers and metrics. Any thread. */
@NullMarked
package io.claudeflow.swarm.neural.gateway.port;

import org.jspecify.annotations.NullMarked;
