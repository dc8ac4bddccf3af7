/** Tests of the package of the same name. */
@NullMarked
package io.claudeflow.swarm.agent.adapter.memory;

import org.jspecify.annotations.NullMarked;
