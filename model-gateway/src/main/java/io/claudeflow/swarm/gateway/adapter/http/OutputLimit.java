package io.claudeflow.swarm.gateway.adapter.http;

import io.claudeflow.swarm.mesh.gateway.ProviderQuirks;
import io.claudeflow.swarm.mesh.llm.CallQuote;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import java.util.Objects;
import java.util.regex.Pattern;

/**
 * Limits the answer of one call to what the leader has reserved for it under a limit on the cost. The client never gets an answer that this limit has cut
 * off, or an error that it has caused, because the request is then sent again.
 */
final class OutputLimit {
    /** It does not match what a model has written, where quotes are escaped. */
    private static final Pattern FINISH = Pattern
            .compile("\"(?:finish_reason|stop_reason|status)\"\\s*:\\s*\"(\\w+)\"");

    private final Vertx vertx;
    private final ModelRequest request;
    private final String host;
    /** See {@link CallQuote.Output#leastLimit}. */
    private long least;
    /** That of the present request; 0: it has none. */
    private long limit;

    OutputLimit(Vertx vertx, ModelRequest request, String host) {
        this.vertx = vertx;
        this.request = request;
        this.host = host;
        least = request.output().limitable() ? CallQuote.Output.LOWEST_LIMIT : 0;
    }

    long least() {
        return least;
    }

    /** Returns the request with the limit of a grant. */
    Future<ModelRequest> apply(long granted) {
        limit = least == 0 ? 0 : granted;
        if (limit == 0) {
            return Future.succeededFuture(request);
        }
        return vertx.executeBlocking(() -> request.limitedTo(granted, host), false).map(Objects::requireNonNull);
    }

    /** Whether the limit has cut that answer off. The next request then needs a higher one. */
    boolean hasCut(Buffer answer, long outputTokens) {
        boolean cut = limit > 0 && (outputTokens == limit || FINISH.matcher(answer.toString())
                .results()
                .anyMatch(reason -> ProviderQuirks.Finish.of(reason.group(1)) == ProviderQuirks.Finish.CUT));
        least = cut ? 2 * limit : least;
        return cut;
    }

    /** Whether the provider may have refused the request for its limit. The next request then gets none. */
    boolean mayHaveCaused(int status) {
        boolean refused = limit > 0 && (status == 400 || status == 422);
        least = refused ? 0 : least;
        return refused;
    }
}
