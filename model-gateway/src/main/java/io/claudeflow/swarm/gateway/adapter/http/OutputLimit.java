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
    private final Provider provider;
    /** See {@link CallQuote.Output#leastLimit}. */
    private long least;
    /** That of the present request; 0: it has none. */
    private long limit;
    /** The limit of a request that the provider has refused; 0: there is none. */
    private long refusedLimit;

    OutputLimit(Vertx vertx, ModelRequest request, Provider provider) {
        this.vertx = vertx;
        this.request = request;
        this.provider = provider;
        least = request.output().limitable() && !provider.refusesLimits(request.model())
                ? CallQuote.Output.LOWEST_LIMIT
                : 0;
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
        return vertx.executeBlocking(() -> request.limitedTo(granted, provider.host()), false)
                .map(Objects::requireNonNull);
    }

    /** Learns from a successful answer, and returns whether the limit has cut it off. The next request then needs a higher one. */
    boolean hasCut(Buffer answer, long outputTokens) {
        // Only this success shows that the limit has caused the refusal. A high limit may just have exceeded the model's maximum.
        if (refusedLimit > 0 && refusedLimit <= CallCost.USUAL_OUTPUT) {
            provider.noteRefusedLimit(request.model());
        }
        boolean cut = limit > 0 && (outputTokens == limit || FINISH.matcher(answer.toString())
                .results()
                .anyMatch(reason -> ProviderQuirks.Finish.of(reason.group(1)) == ProviderQuirks.Finish.CUT));
        least = cut ? 2 * limit : least;
        return cut;
    }

    /** Whether the provider may have refused the request for its limit. The next request then gets none. */
    boolean mayHaveCaused(int status) {
        boolean refused = limit > 0 && (status == 400 || status == 422);
        if (refused) {
            refusedLimit = limit;
            least = 0;
        }
        return refused;
    }
}
