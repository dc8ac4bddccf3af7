/** Gives a SwarmCluster of the user's own what the automatic one has gathered. */
@NullMarked
package io.claudeflow.swarm.localswarm.carry;

import org.jspecify.annotations.NullMarked;
