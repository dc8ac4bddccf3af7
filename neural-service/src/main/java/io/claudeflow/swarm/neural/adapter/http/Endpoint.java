package io.claudeflow.swarm.neural.adapter.http;

import io.claudeflow.swarm.kit.http.HttpReply;
import io.claudeflow.swarm.kit.http.QueryParameters;
import io.claudeflow.swarm.neural.command.InferenceProtocol;
import io.claudeflow.swarm.neural.work.Deadline;
import io.vertx.core.Future;
import io.vertx.core.MultiMap;
import io.vertx.core.buffer.Buffer;
import java.util.List;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * What answers a method and path.
 *
 * @param longestBody in bytes
 * @param parameters of the query, besides {@code timeout}
 */
public record Endpoint(Access access, int longestBody, Set<String> parameters,
        Function<Request, Future<HttpReply>> answer) {
    /** Whose token is needed. */
    enum Access {
        NONE,
        AGENT_OR_PERSON,
        PERSON
    }

    /**
     * @param path its parameters: the model, and perhaps the version
     * @param agent null: a person
     */
    record Request(List<String> path, QueryParameters query, MultiMap headers, Buffer body, @Nullable String agent,
            Deadline deadline) {
        String model() {
            return path.getFirst();
        }

        @Nullable
        String version() {
            return path.size() > 1 ? path.get(1) : null;
        }
    }

    static Endpoint open(Supplier<Future<HttpReply>> answer) {
        return new Endpoint(Access.NONE, 0, Set.of(), _ -> answer.get());
    }

    /** Answers agents and people with JSON. */
    static Endpoint json(Function<Request, Future<?>> answer) {
        return new Endpoint(Access.AGENT_OR_PERSON, InferenceProtocol.MAX_REQUEST_BYTES, Set.of(),
                request -> answer.apply(request).map(body -> HttpReply.json(200, body)));
    }
}
