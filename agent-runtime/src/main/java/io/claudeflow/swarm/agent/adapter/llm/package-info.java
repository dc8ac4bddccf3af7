/** The agent's side of the model gateway, for its scripts and for its own conversations. */
@NullMarked
package io.claudeflow.swarm.agent.adapter.llm;

import org.jspecify.annotations.NullMarked;
