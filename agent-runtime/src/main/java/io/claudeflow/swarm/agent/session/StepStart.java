package io.claudeflow.swarm.agent.session;

import io.claudeflow.swarm.agent.executor.AgentFields;
import io.claudeflow.swarm.agent.executor.StepRequest;
import io.claudeflow.swarm.agent.executor.StepRun;
import io.claudeflow.swarm.agent.script.GatewayRun;
import io.claudeflow.swarm.agent.workspace.RunFiles;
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
import java.util.Optional;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Starts a step once its model is known, and what is not in the ledger: the values of Secrets, and what a local task borrows. Used on one Vert.x
 * context.
 */
record StepStart(Context context, StepDependencies tools, Assign assign, StepRequests requests, GatewayRun gateway,
        @Nullable RunFiles files) {
    /** @param request builds the request from what the task borrows, which is null if that is nothing */
    StepRun run(Function<@Nullable Borrowed, StepRequest> request, Function<StepRequest, StepRun> executor) {
        Promise<Void> ended = Promise.promise();
        var complete = selectModel(ended.future()).compose(_ -> readBorrowed())
                .map(borrowed -> request.apply(borrowed.orElse(null)))
                .compose(partial -> readVariables().map(found -> withValues(partial, found)));
        var run = complete.succeeded() ? executor.apply(complete.result()) : new DeferredRun(complete, executor);
        run.outcome().onComplete(_ -> ended.complete());
        return run;
    }

    /** A check and {@code onExit} seldom call a model, so they look it up only at their first call. */
    private Future<Void> selectModel(Future<Void> abandoned) {
        var path = assign.getStep().getPath();
        if (assign.getLanguageModel().isEmpty()
                || !assign.hasLlm() && (path.startsWith(StepKey.CHECK) || path.equals(StepKey.EXIT))) {
            return Future.succeededFuture();
        }
        return tools.models().resolve(gateway, abandoned).map(_ -> {
            if (files != null) {
                files.items().answeredBy(Objects.requireNonNull(gateway.model()));
            }
            return true;
        }).mapEmpty();
    }

    private Future<Optional<Borrowed>> readBorrowed() {
        var name = AgentFields.read(assign.getAgentFields()).borrow();
        var directory = tools.dataDirectory();
        return name == null || directory == null
                ? Future.succeededFuture(Optional.empty())
                : context.executeBlocking(() -> Borrowed.read(directory, name), false).map(Objects::requireNonNull);
    }

    private Future<Variables> readVariables() {
        return assign.getReferencedVariables()
                ? requests.readVariables(gateway.output().waits())
                : Future.succeededFuture(Variables.getDefaultInstance());
    }

    /** Masks the secrets from now on. The task's own variables overrule those that it borrows. */
    private StepRequest withValues(StepRequest request, Variables found) {
        var list = request.inputs().borrowed();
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
