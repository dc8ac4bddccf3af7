/** The executor llm: runs a conversation on a virtual thread, and connects it to the gateway, the tools and the checkpoints. */
@NullMarked
package io.claudeflow.swarm.agent.executor.llm;

import org.jspecify.annotations.NullMarked;
