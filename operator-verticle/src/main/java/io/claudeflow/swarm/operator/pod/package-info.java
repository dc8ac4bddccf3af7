/** Explains why pods do not run, for messages of conditions, and chooses the outdated pods to replace. Pure; any thread. */
@NullMarked
package io.claudeflow.swarm.operator.pod;

import org.jspecify.annotations.NullMarked;
