/** Tests of the event log. */
@NullMarked
package io.claudeflow.swarm.hivemind.events;

import org.jspecify.annotations.NullMarked;
