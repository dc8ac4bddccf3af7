/** Delivers events as CloudEvents to the subscribers of one replica. */
@NullMarked
package io.claudeflow.swarm.hivemind.adapter.events;

import org.jspecify.annotations.NullMarked;
