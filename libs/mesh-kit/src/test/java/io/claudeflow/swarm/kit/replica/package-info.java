/** Tests of the client for several pods. */
@NullMarked
package io.claudeflow.swarm.kit.replica;

import org.jspecify.annotations.NullMarked;
