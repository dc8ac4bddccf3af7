/** The model gateway, a stateless service through which agents call language models and MCP servers. It runs in the image of the neural service. */
@NullMarked
package io.claudeflow.swarm.gateway;

import org.jspecify.annotations.NullMarked;
