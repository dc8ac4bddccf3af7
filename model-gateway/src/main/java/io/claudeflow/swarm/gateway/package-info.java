/** The model gateway, a stateless service through which agents call language models and MCP servers. It shares only its module and image with the neural service. */
@NullMarked
package io.claudeflow.swarm.neural.gateway;

import org.jspecify.annotations.NullMarked;
