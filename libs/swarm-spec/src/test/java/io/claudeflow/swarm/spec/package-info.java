/** Tests of what follows from the spec of a SwarmCluster. */
@NullMarked
package io.claudeflow.swarm.spec;

import org.jspecify.annotations.NullMarked;
