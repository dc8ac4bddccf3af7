package io.claudeflow.swarm.agent.session;

import io.claudeflow.swarm.agent.executor.StepRequest;
import io.claudeflow.swarm.agent.executor.StepRun;
import io.claudeflow.swarm.agent.script.GatewayRun;
import io.claudeflow.swarm.kit.text.SecretMask;
import io.claudeflow.swarm.mesh.agent.v1.Assign;
import io.claudeflow.swarm.mesh.agent.v1.Variables;
import io.claudeflow.swarm.mesh.hivemind.StepKey;
import io.claudeflow.swarm.workspace.environment.Borrowed;
import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Starts a step once its model is known, and what is not in the ledger: the values of Secrets, and what a local task borrows. Used on one Vert.x
 * context.
 */
final class StepStart {
    private final Context context;
    private final StepDependencies tools;
    private final Assign assign;
    private final StepRequests requests;
    private final GatewayRun gateway;
    private volatile @Nullable Borrowed borrowed;

    StepStart(Context context, StepDependencies tools, Assign assign, StepRequests requests, GatewayRun gateway) {
        this.context = context;
        this.tools = tools;
        this.assign = assign;
        this.requests = requests;
        this.gateway = gateway;
    }

    /** Null: the task borrows nothing, or this swarm does not have its list. Any thread. */
    @Nullable
    Borrowed borrowed() {
        return borrowed;
    }

    StepRun run(StepRequest request, Function<StepRequest, StepRun> executor) {
        Promise<Void> ended = Promise.promise();
        var complete = selectModel(request, ended.future()).compose(_ -> readBorrowed(request.fields().borrow()))
                .compose(_ -> assign.getReferencedVariables()
                        ? requests.readVariables(gateway.output().waits())
                        : Future.succeededFuture(Variables.getDefaultInstance()))
                .map(found -> withValues(request, found));
        var run = complete.succeeded() ? executor.apply(complete.result()) : new DeferredRun(complete, executor);
        run.outcome().onComplete(_ -> ended.complete());
        return run;
    }

    /** A check and {@code onExit} seldom call a model, so they look it up only at their first call. */
    private Future<Void> selectModel(StepRequest request, Future<Void> abandoned) {
        var path = assign.getStep().getPath();
        if (assign.getLanguageModel().isEmpty()
                || !assign.hasLlm() && (path.startsWith(StepKey.CHECK) || path.equals(StepKey.EXIT))) {
            return Future.succeededFuture();
        }
        return tools.models().resolve(gateway, abandoned).map(_ -> {
            var files = request.inputs().files();
            if (files != null) {
                files.items().answeredBy(Objects.requireNonNull(gateway.model()));
            }
            return true;
        }).mapEmpty();
    }

    private Future<?> readBorrowed(@Nullable String name) {
        var directory = tools.dataDirectory();
        return name == null || directory == null
                ? Future.succeededFuture()
                : context.executeBlocking(() -> Borrowed.read(directory, name), false)
                        .andThen(read -> borrowed = read.succeeded() ? read.result().orElse(null) : null);
    }

    /** Masks the secrets from now on. The task's own variables overrule those that it borrows. */
    private StepRequest withValues(StepRequest request, Variables found) {
        var list = borrowed;
        var secrets = new HashMap<>(tools.podSecrets());
        secrets.putAll(list == null ? Map.of() : list.named().secrets());
        secrets.putAll(found.getSecretsMap());
        gateway.output().mask(new SecretMask(secrets));
        var variables = new HashMap<>(list == null ? Map.of() : list.named().variables());
        variables.putAll(request.environment());
        variables.putAll(found.getPlainMap());
        variables.putAll(found.getSecretsMap());
        return request.with(variables, gateway.output()::mask);
    }
}
