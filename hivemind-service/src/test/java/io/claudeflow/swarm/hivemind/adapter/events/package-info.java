/** Tests of the delivery of events. */
@NullMarked
package io.claudeflow.swarm.hivemind.adapter.events;

import org.jspecify.annotations.NullMarked;
