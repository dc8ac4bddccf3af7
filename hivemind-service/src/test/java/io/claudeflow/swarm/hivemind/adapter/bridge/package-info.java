/** Tests of the bridge for bus clients. */
@NullMarked
package io.claudeflow.swarm.hivemind.adapter.bridge;

import org.jspecify.annotations.NullMarked;
