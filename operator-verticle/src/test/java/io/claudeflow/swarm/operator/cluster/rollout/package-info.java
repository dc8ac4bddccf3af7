/** Tests of the order in which outdated pods are replaced. */
@NullMarked
package io.claudeflow.swarm.operator.cluster.rollout;

import org.jspecify.annotations.NullMarked;
