/** Tests of the SwarmCluster that a resource belongs to. */
@NullMarked
package io.claudeflow.swarm.operator.shared.reference;

import org.jspecify.annotations.NullMarked;
