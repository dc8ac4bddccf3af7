/** Typed channels and topics on the event bus. Contracts in mesh-api declare them; services serve and call them. */
@NullMarked
package io.claudeflow.swarm.kit.bus;

import org.jspecify.annotations.NullMarked;
