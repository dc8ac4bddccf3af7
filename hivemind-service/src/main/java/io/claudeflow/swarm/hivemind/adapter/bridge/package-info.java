/** The public addresses of the event bus, for clients of Vert.x' bridge protocol. See ADR 18. */
@NullMarked
package io.claudeflow.swarm.hivemind.adapter.bridge;

import org.jspecify.annotations.NullMarked;
