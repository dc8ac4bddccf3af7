/** Tests of the adapters for the event bus. */
@NullMarked
package io.claudeflow.swarm.hivemind.adapter.bus;

import org.jspecify.annotations.NullMarked;
