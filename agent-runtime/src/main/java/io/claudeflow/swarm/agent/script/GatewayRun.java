package io.claudeflow.swarm.agent.script;

import io.claudeflow.swarm.agent.output.RunOutput;
import io.claudeflow.swarm.mesh.gateway.AgentModel;
import io.claudeflow.swarm.mesh.gateway.GatewayProtocol;
import io.claudeflow.swarm.mesh.hivemind.StepKey;
import io.vertx.core.Future;
import java.util.Objects;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** A run as a caller of the model gateway. Used on the agent's context. */
public final class GatewayRun {
    private final StepKey step;
    private final String traceparent;
    private final String modelName;
    private final boolean flex;
    private final LastActivity activity;
    private final RunOutput output;
    private @Nullable String budgetSpent;
    private AgentModel.@Nullable Choice began;
    private @Nullable AgentModel model;

    /**
     * @param modelName one of the SwarmCluster's {@code languageModels}; empty: the agent's own model
     * @param flex the field of the task with that name
     */
    public GatewayRun(StepKey step, String traceparent, String modelName, boolean flex, LastActivity activity,
            RunOutput output) {
        this.step = step;
        this.traceparent = traceparent;
        this.modelName = modelName;
        this.flex = flex;
        this.activity = activity;
        this.output = output;
    }

    public RunOutput output() {
        return output;
    }

    public StepKey step() {
        return step;
    }

    public String traceparent() {
        return traceparent;
    }

    /** Waiting for a model does not count as silence for the heartbeat timeout. */
    public <T> Future<T> waiting(Supplier<Future<T>> call) {
        return activity.suspendedFor(call);
    }

    /** @param message why the gateway has refused the run's last call with status 402; null: it has not */
    public void budgetSpent(@Nullable String message) {
        budgetSpent = message;
    }

    public @Nullable String budgetSpent() {
        return budgetSpent;
    }

    public String modelName() {
        return modelName;
    }

    /** Sets what the selected name stands for. */
    public void model(AgentModel selected) {
        model = selected;
    }

    /** The selected model; null: there is none, or it has not been looked up. */
    public @Nullable AgentModel model() {
        return model;
    }

    /** Names the model with which its conversation began. A conversation stays with its provider, even if the step has selected another one. */
    public void began(AgentModel.@Nullable Choice first) {
        began = first;
        if (first != null && model != null && !first.provider().equals(model.choice().provider())) {
            output.warn("its conversation began with " + Objects.requireNonNullElse(first.model(), "a model")
                    + " at another provider, so that model continues it instead of " + modelName
                    + ", as long as the swarm has that provider");
        }
    }

    /** How it presents itself to the gateway, on an agent with that model. */
    public GatewayProtocol.Run on(AgentModel.Choice ofAgent) {
        var own = model == null ? ofAgent : model.choice();
        boolean moved = began != null && (began.api() != own.api() || !began.provider().equals(own.provider()));
        return new GatewayProtocol.Run(step, own, moved ? began : null, flex);
    }
}
