package io.claudeflow.swarm.agent.script;

import io.claudeflow.swarm.agent.output.ServiceWaits;
import io.claudeflow.swarm.kit.text.SecretMask;
import io.claudeflow.swarm.mesh.gateway.AgentModel;
import io.claudeflow.swarm.mesh.gateway.GatewayProtocol;
import io.claudeflow.swarm.mesh.hivemind.StepKey;
import io.vertx.core.Future;
import java.util.Objects;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** A run as a caller of the model gateway. Used on the agent's context. */
public final class GatewayRun {
    private final StepKey step;
    private final String traceparent;
    private final Runnable asked;
    private final Runnable answered;
    private final ServiceWaits waits;
    private @Nullable String budgetSpent;
    private AgentModel.@Nullable Choice began;
    private Supplier<SecretMask> secrets = () -> SecretMask.NONE;
    private long attachmentTokens;
    private String modelName = "";
    private @Nullable AgentModel model;

    /** @param asked stops the heartbeat timeout until {@code answered} runs */
    public GatewayRun(StepKey step, String traceparent, Runnable asked, Runnable answered, ServiceWaits waits) {
        this.step = step;
        this.traceparent = traceparent;
        this.asked = asked;
        this.answered = answered;
        this.waits = waits;
    }

    public ServiceWaits waits() {
        return waits;
    }

    /** @param mask is asked for each request of the run's script */
    public void maskRequests(Supplier<SecretMask> mask) {
        secrets = mask;
    }

    public SecretMask maskOfRequest() {
        return secrets.get();
    }

    public StepKey step() {
        return step;
    }

    public String traceparent() {
        return traceparent;
    }

    /** Waiting for a model does not count as silence for the heartbeat timeout. */
    public <T> Future<T> waiting(Supplier<Future<T>> call) {
        asked.run();
        return Future.succeededFuture().compose(_ -> call.get()).andThen(_ -> answered.run());
    }

    /** @param message why the gateway has refused the run's last call with status 402; null: it has not */
    public void budgetSpent(@Nullable String message) {
        budgetSpent = message;
    }

    public @Nullable String budgetSpent() {
        return budgetSpent;
    }

    /** @param tokens see {@link GatewayProtocol#ATTACHMENT_TOKENS}; it applies to the following calls */
    public void attachmentTokens(long tokens) {
        attachmentTokens = tokens;
    }

    public long attachmentTokens() {
        return attachmentTokens;
    }

    /** @param name one of the SwarmCluster's {@code languageModels}; empty: the agent's own model */
    public void select(String name) {
        modelName = name;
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
    public void began(AgentModel.@Nullable Choice first, Consumer<String> warn) {
        began = first;
        if (first != null && model != null && !first.provider().equals(model.choice().provider())) {
            warn.accept("its conversation began with " + Objects.requireNonNullElse(first.model(), "a model")
                    + " at another provider, so that model continues it instead of " + modelName
                    + ", as long as the swarm has that provider");
        }
    }

    /** How it presents itself to the gateway, on an agent with that model. */
    public GatewayProtocol.Run on(AgentModel.Choice ofAgent) {
        var own = model == null ? ofAgent : model.choice();
        boolean moved = began != null && (began.api() != own.api() || !began.provider().equals(own.provider()));
        return new GatewayProtocol.Run(step, own, moved ? began : null);
    }
}
