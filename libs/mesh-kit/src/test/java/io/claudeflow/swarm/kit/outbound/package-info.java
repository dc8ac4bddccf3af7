/** Tests of the proxy and the authorities. */
@NullMarked
package io.claudeflow.swarm.kit.outbound;

import org.jspecify.annotations.NullMarked;
