/** Tests of the package with this name. */
@NullMarked
package io.claudeflow.swarm.agent.environment;

import org.jspecify.annotations.NullMarked;
