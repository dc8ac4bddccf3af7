/** Reads and stores the data of tasks in the swarm's shared memory, over HTTP. Runs on the agent's event loop. */
@NullMarked
package io.claudeflow.swarm.agent.adapter.memory;

import org.jspecify.annotations.NullMarked;
