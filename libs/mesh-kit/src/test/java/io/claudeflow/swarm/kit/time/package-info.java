/** Tests of the clock that leaves out pauses. */
@NullMarked
package io.claudeflow.swarm.kit.time;

import org.jspecify.annotations.NullMarked;
