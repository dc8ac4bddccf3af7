/** What has happened in a swarm, as a sequence of events that is the same on every replica. */
@NullMarked
package io.claudeflow.swarm.hivemind.events;

import org.jspecify.annotations.NullMarked;
