package io.claudeflow.swarm.neural.adapter.http;

import io.claudeflow.swarm.kit.http.HttpReply;
import io.claudeflow.swarm.kit.http.QueryParameters;
import io.claudeflow.swarm.neural.replication.ReplicaCommand;
import io.claudeflow.swarm.neural.replication.ReplicaReply;
import io.claudeflow.swarm.neural.replication.Replicas;
import io.claudeflow.swarm.neural.work.Deadline;
import io.vertx.core.Future;
import io.vertx.core.MultiMap;
import io.vertx.core.buffer.Buffer;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;

/** Routes that the primary answers, whichever replica gets the request. */
public record PrimaryRoutes(Map<String, Endpoint> endpoints, Replicas replicas) {
    /** How long a change waits for the secondaries, so that its caller can use the result at any of them. */
    private static final Duration CATCH_UP = Duration.ofSeconds(5);

    public Map<String, Endpoint> routes() {
        var routes = new HashMap<>(endpoints);
        routes.replaceAll((route, endpoint) -> new Endpoint(endpoint.access(), endpoint.longestBody(),
                endpoint.parameters(), request -> forward(route, endpoint, request)));
        return routes;
    }

    private Future<HttpReply> forward(String route, Endpoint endpoint, Endpoint.Request request) {
        var query = new HashMap<String, String>();
        endpoint.parameters()
                .forEach(name -> query.compute(name, (_, _) -> request.query().value(name, "", text -> text)));
        var timeout = Duration.ofMillis(request.deadline().millis());
        var command = new ReplicaCommand.Forward(route, request.path(), query, request.body().getBytes(),
                request.agent(), timeout);
        return replicas.ask(Replicas.PRIMARY, command, ReplicaReply.Response.class, timeout.plusSeconds(1))
                .map(response -> new HttpReply(response.status(), response.headers(), Buffer.buffer(response.body())));
    }

    /** On the primary. */
    public Future<ReplicaReply> answer(ReplicaCommand.Forward command) {
        var endpoint = Objects.requireNonNull(endpoints.get(command.route()), command.route());
        var query = new QueryParameters(MultiMap.caseInsensitiveMultiMap().addAll(command.query()),
                endpoint.parameters());
        var request = new Endpoint.Request(command.path(), query, MultiMap.caseInsensitiveMultiMap(),
                Buffer.buffer(command.body()), command.agent(),
                new Deadline(command.timeout()));
        return Future.succeededFuture(request)
                .compose(endpoint.answer())
                .compose(reply -> command.route().startsWith("GET ")
                        ? Future.succeededFuture(reply)
                        : replicas.askAll(new ReplicaCommand.CatchUp(), ReplicaReply.Status.class, CATCH_UP).map(reply))
                .otherwise(ErrorReplies::problem)
                .map(reply -> new ReplicaReply.Response(reply.status(), reply.headers(), reply.body().getBytes()));
    }
}
