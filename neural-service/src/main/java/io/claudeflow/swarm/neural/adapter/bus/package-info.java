/** The service on the event bus. Used on one Vert.x context. */
@NullMarked
package io.claudeflow.swarm.neural.adapter.bus;

import org.jspecify.annotations.NullMarked;
