/** Tests of the requests for archives. */
@NullMarked
package io.claudeflow.swarm.agent.artifact;

import org.jspecify.annotations.NullMarked;
