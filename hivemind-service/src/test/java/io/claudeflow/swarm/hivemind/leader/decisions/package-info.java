/** Tests of the package with the same name. */
@NullMarked
package io.claudeflow.swarm.hivemind.leader.decisions;

import org.jspecify.annotations.NullMarked;
