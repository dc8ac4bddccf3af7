package io.claudeflow.swarm.agent.session;

import io.claudeflow.swarm.agent.executor.StepRequest;
import io.claudeflow.swarm.agent.output.RunOutput;
import io.claudeflow.swarm.mesh.agent.v1.Variables;
import io.claudeflow.swarm.workspace.environment.Borrowed;
import io.vertx.core.Context;
import io.vertx.core.Future;
import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Adds to a step's request what is not in the ledger: the values of Secrets, and what a local task borrows. Used on one Vert.x context. */
final class PrivateValues {
    private final StepDependencies tools;
    private final RunOutput output;
    private volatile @Nullable Borrowed borrowed;

    PrivateValues(StepDependencies tools, RunOutput output) {
        this.tools = tools;
        this.output = output;
    }

    /** Null: the task borrows nothing, or this swarm does not have its list. Any thread. */
    @Nullable
    Borrowed borrowed() {
        return borrowed;
    }

    /** @param referenced null: the task refers to no Secret and no ConfigMap */
    Future<StepRequest> read(Context context, StepRequest request, @Nullable ReferencedVariables referenced) {
        return readBorrowed(context, request.fields().borrow())
                .compose(_ -> referenced == null
                        ? Future.succeededFuture(Variables.getDefaultInstance())
                        : referenced.read(output.waits()))
                .map(found -> add(request, found));
    }

    private Future<Void> readBorrowed(Context context, @Nullable String name) {
        var directory = tools.dataDirectory();
        if (name == null || directory == null) {
            return Future.succeededFuture();
        }
        return context.executeBlocking(() -> {
            borrowed = Borrowed.read(directory, name).orElse(null);
            return true;
        }, false).mapEmpty();
    }

    /** Masks the secrets from now on. The task's own variables overrule those that it borrows. */
    StepRequest add(StepRequest request, Variables found) {
        var list = borrowed;
        var secrets = new HashMap<>(list == null ? Map.of() : list.named().secrets());
        secrets.putAll(found.getSecretsMap());
        output.mask(tools.mask(secrets));
        var variables = new HashMap<>(list == null ? Map.of() : list.named().variables());
        variables.putAll(request.environment());
        variables.putAll(found.getPlainMap());
        variables.putAll(found.getSecretsMap());
        return request.with(variables, output::mask);
    }
}
