package io.claudeflow.swarm.gateway.adapter.http;

import io.claudeflow.swarm.mesh.gateway.GatewayProtocol;
import io.vertx.core.MultiMap;
import java.time.Duration;

/** Tells the client of one call in interim responses why the call waits, so that the task's status can show the reason. */
final class WaitHints {
    /** The agent reports each change of a wait to the ledger, so it is told only of a state that has lasted this long. */
    private static final Duration MIN_REPORTED_STATE = Duration.ofSeconds(5);

    private final ModelCall.Parts parts;
    private final GatewayCaller caller;
    private final Provider provider;
    private final FlexCall flex;
    private final long startNanos = System.nanoTime();
    /** Why the call waits, as the client was last told; empty: it does not. */
    private String told = "";

    WaitHints(ModelCall.Parts parts, GatewayCaller caller, Provider provider, FlexCall flex) {
        this.parts = parts;
        this.caller = caller;
        this.provider = provider;
        this.flex = flex;
    }

    /** The call waits for its turn. */
    void waits() {
        if (System.nanoTime() - startNanos < MIN_REPORTED_STATE.toNanos()) {
            return;
        }
        var perMinute = parts.admissions().requestsPerMinute();
        tell(flex.delay()
                .or(() -> provider.availability().delay(parts.clock().nanos()))
                .map(delay -> "the provider " + provider.host() + " " + delay)
                .orElse(perMinute == null
                        ? told
                        : "budget.requestsPerMinute allows " + perMinute + " calls a minute"));
    }

    /** The provider has had the request for that long. */
    void sent(long nanos) {
        if (nanos >= MIN_REPORTED_STATE.toNanos()) {
            tell("");
        }
    }

    private void tell(String reason) {
        var response = caller.request().response();
        if (!reason.equals(told) && !response.headWritten() && !caller.gone()) {
            told = reason;
            var _ = response
                    .writeEarlyHints(MultiMap.caseInsensitiveMultiMap().add(GatewayProtocol.WAIT_REASON, reason));
        }
    }
}
