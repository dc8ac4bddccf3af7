/** Tests of the reading of load traces. */
@NullMarked
package io.claudeflow.swarm.localswarm.scaling;

import org.jspecify.annotations.NullMarked;
