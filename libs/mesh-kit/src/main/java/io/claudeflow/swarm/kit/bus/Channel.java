package io.claudeflow.swarm.kit.bus;

import java.time.Duration;

/**
 * A typed request/reply address on the bus. Contracts declare channels as constants, so that each address is written only once.
 *
 * @param address  the address on the event bus
 * @param request  a record, or a sealed interface of records
 * @param reply    likewise
 * @param deadline the default timeout of requests; after it the outcome is indeterminate
 */
public record Channel<Q, R>(String address, Class<Q> request, Class<R> reply, Duration deadline) {}
