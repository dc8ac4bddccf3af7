/** Tests of the monitoring server over real HTTP. */
@NullMarked
package io.claudeflow.swarm.kit.monitoring;

import org.jspecify.annotations.NullMarked;
