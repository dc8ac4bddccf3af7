package io.claudeflow.swarm.gateway.adapter.http;

import io.claudeflow.swarm.kit.error.ErrorCode;
import io.claudeflow.swarm.kit.error.SwarmException;
import io.claudeflow.swarm.kit.trace.TraceContext;
import io.claudeflow.swarm.mesh.gateway.GatewayProtocol;
import io.vertx.core.http.HttpServerRequest;
import org.slf4j.Logger;
import org.slf4j.spi.LoggingEventBuilder;

/** A request of an agent to the gateway, in the name of one of its steps. */
record GatewayCaller(HttpServerRequest request, String agent, GatewayProtocol.Run run) {
    private static final int HASH_DIGITS = 16;

    boolean gone() {
        return request.response().closed();
    }

    TraceContext trace() {
        return TraceContext.parse(request.getHeader(TraceContext.HEADER));
    }

    /** The error of a request that nobody waits for. */
    static SwarmException left() {
        return new SwarmException(ErrorCode.REQUEST_TIMEOUT, "the client has left");
    }

    /** Begins the audit line of a call. It has a hash instead of the user's text. */
    LoggingEventBuilder audit(Logger log, String sha256) {
        return log.atInfo()
                .addKeyValue("taskUid", run.step().taskUid())
                .addKeyValue("agent", agent)
                .addKeyValue("sha256", sha256.substring(0, HASH_DIGITS));
    }

    /** See {@link GatewayProtocol#ATTACHMENT_TOKENS}. */
    long attachmentTokens() {
        var header = request.getHeader(GatewayProtocol.ATTACHMENT_TOKENS);
        return header != null && header.matches("[0-9]{1,9}") ? Long.parseLong(header) : 0;
    }
}
