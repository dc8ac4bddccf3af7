/** The client of the neural service's text recognition, over HTTP. It runs on the agent's context. */
@NullMarked
package io.claudeflow.swarm.agent.adapter.neural;

import org.jspecify.annotations.NullMarked;
