/** Explains why pods do not run, for messages of conditions. Pure; any thread. */
@NullMarked
package io.claudeflow.swarm.operator.shared.pod;

import org.jspecify.annotations.NullMarked;
