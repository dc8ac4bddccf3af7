/** What a script learns and recalls. Used on the agent's Vert.x context. */
@NullMarked
package io.claudeflow.swarm.agent.knowledge;

import org.jspecify.annotations.NullMarked;
