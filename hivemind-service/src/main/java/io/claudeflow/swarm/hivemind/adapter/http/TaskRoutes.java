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
        var body = request.body();
        return switch (request.route()) {
            case SUBMIT -> {
                var wait = Queries.wait(said);
                var trace = TraceContext.parse(request.routing().request().getHeader(TraceContext.HEADER)).header();
                yield leader.submit(caller, TaskBody.read(body, request.requestId(), trace, caller.person()), wait)
                        .map(TaskRoutes::created);
            }
            case READ -> leader.read(caller, request.id(), Queries.wait(said))
                    .map(TaskResponse::of)
                    .map(task -> HttpReply.json(200, task));
            case PLACEMENT -> {
                QueryParameters.none(said);
                yield leader.placement(caller, request.id())
                        .map(PlacementResponse::of)
                        .map(answer -> HttpReply.json(200, answer));
            }
            case LIST -> Future.succeededFuture(
                    HttpReply.json(200, TaskResponse.Tasks.of(leader.list(caller, Queries.tasks(said)))));
            case CANCEL -> {
                QueryParameters.none(said);
                yield leader.cancel(caller, request.id(), TaskChangeBody.reason(body))
                        .map(TaskResponse::of)
                        .map(task -> HttpReply.json(202, task));
            }
            case CHANGE -> {
                QueryParameters.none(said);
                yield leader.change(caller, request.id(), TaskChangeBody.change(body))
                        .map(TaskResponse::of)
                        .map(task -> HttpReply.json(200, task));
            }
            case RETRY -> {
                QueryParameters.none(said);

                yield leader.retry(caller, request.id(), TaskChangeBody.retry(body))
                        .map(task -> HttpReply.json(202, TaskResponse.of(task)));
            }
            case ITEMS ->
                leader.items(caller, request.id(), Queries.items(said)).map(items -> HttpReply.json(200, items));
            case LOGS -> leader.logs(caller, request.id(), Queries.logs(said)).map(logs -> HttpReply.json(200, logs));
            case CONVERSATIONS -> {
                QueryParameters.none(said);
                yield leader.conversations(caller, request.id())
                        .map(found -> HttpReply.json(200,
                                Map.of("task", TaskResponse.of(found.task()), "conversations", found.steps())));
            }
            case APPROVAL -> {
                QueryParameters.none(said);
                var decision = TaskChangeBody.approval(body);
                yield leader.decide(caller, request.id(), decision.id(), decision.approved(), decision.reason())
                        .map(task -> HttpReply.json(200, TaskResponse.of(task)));
            }
            default -> throw new IllegalStateException(request.route() + " is not about tasks");
        };
    }

    private static HttpReply created(Submitted submitted) {
        var task = TaskResponse.of(submitted.task());
        return HttpReply.json(submitted.created() ? 201 : 200, task).with("Location", "/v1/tasks/" + task.uid());
    }
}
