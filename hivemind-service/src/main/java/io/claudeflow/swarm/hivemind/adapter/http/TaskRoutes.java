package io.claudeflow.swarm.hivemind.adapter.http;

import io.claudeflow.swarm.hivemind.port.TaskRequests;
import io.claudeflow.swarm.hivemind.port.TaskRequests.Submitted;
import io.claudeflow.swarm.kit.http.HttpReply;
import io.claudeflow.swarm.kit.http.QueryParameters;
import io.claudeflow.swarm.kit.trace.TraceContext;
import io.claudeflow.swarm.mesh.hivemind.PersonName;
import io.vertx.core.Future;
import io.vertx.core.MultiMap;
import java.util.Map;

/** Handles {@code /v1/tasks}: reads requests, calls the leader and writes responses. */
final class TaskRoutes {
    private TaskRoutes() {}

    static Future<HttpReply> serve(TaskRequests leader, ApiRequest request, MultiMap said) {
        var caller = leader.caller(request.token())
                .named(PersonName.ofHeader(request.routing().request().getHeader(PersonName.HEADER)));
        if (!request.route().takesQuery()) {
            QueryParameters.none(said);
        }
        var body = request.body();
        return switch (request.route()) {
            case SUBMIT -> {
                var wait = Queries.wait(said);
                var trace = TraceContext.parse(request.routing().request().getHeader(TraceContext.HEADER)).header();
                yield leader.submit(caller, TaskBody.read(body, request.requestId(), trace, caller.person()), wait)
                        .map(TaskRoutes::created);
            }
            case READ -> leader.read(caller, request.id(), Queries.wait(said)).map(task -> shown(200, task));
            case PLACEMENT -> leader.placement(caller, request.id())
                    .map(placement -> HttpReply.json(200, PlacementResponse.of(placement)));
            case LIST -> Future.succeededFuture(
                    HttpReply.json(200, TaskResponse.Tasks.of(leader.list(caller, Queries.tasks(said)))));
            case CANCEL ->
                leader.cancel(caller, request.id(), TaskChangeBody.reason(body)).map(task -> shown(202, task));
            case CHANGE ->
                leader.change(caller, request.id(), TaskChangeBody.change(body)).map(task -> shown(200, task));
            case RETRY -> leader.retry(caller, request.id(), TaskChangeBody.retry(body)).map(task -> shown(202, task));
            case ITEMS ->
                leader.items(caller, request.id(), Queries.items(said)).map(items -> HttpReply.json(200, items));
            case LOGS -> leader.logs(caller, request.id(), Queries.logs(said)).map(logs -> HttpReply.json(200, logs));
            case CONVERSATIONS -> leader.conversations(caller, request.id())
                    .map(found -> HttpReply.json(200,
                            Map.of("task", TaskResponse.of(found.task()), "conversations", found.steps())));
            case APPROVAL -> {
                var decision = TaskChangeBody.approval(body);
                yield leader.decide(caller, request.id(), decision.id(), decision.approved(), decision.reason())
                        .map(task -> shown(200, task));
            }
            default -> throw new IllegalStateException(request.route() + " is not about tasks");
        };
    }

    private static HttpReply shown(int status, TaskRequests.Seen task) {
        return HttpReply.json(status, TaskResponse.of(task));
    }

    private static HttpReply created(Submitted submitted) {
        var task = TaskResponse.of(submitted.task());
        return HttpReply.json(submitted.created() ? 201 : 200, task).with("Location", "/v1/tasks/" + task.uid());
    }
}
