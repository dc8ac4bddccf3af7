/** Chooses the outdated pods of a StatefulSet that may be replaced now. Pure; any thread. */
@NullMarked
package io.claudeflow.swarm.operator.cluster.rollout;

import org.jspecify.annotations.NullMarked;
