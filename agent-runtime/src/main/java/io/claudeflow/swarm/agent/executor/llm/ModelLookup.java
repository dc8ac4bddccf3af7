package io.claudeflow.swarm.agent.executor.llm;

import io.claudeflow.swarm.agent.script.GatewayRun;
import io.claudeflow.swarm.kit.bus.Json;
import io.claudeflow.swarm.kit.error.ErrorCode;
import io.claudeflow.swarm.kit.error.SwarmException;
import io.claudeflow.swarm.mesh.gateway.AgentModel;
import io.claudeflow.swarm.mesh.gateway.GatewayProtocol;
import io.claudeflow.swarm.taskjson.conversation.JsonValues;
import io.vertx.core.Future;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Finds out what the name of a step's model stands for. It asks the gateway, so that a new model needs no new agent. Used on the agent's context.
 *
 * @param gateway null, as is {@code own}, if the agent has no language model
 * @param pause completes after a second
 */
public record ModelLookup(@Nullable Gateway gateway, @Nullable AgentModel own, Supplier<Future<?>> pause) {
    /** The swarm has no model of that name, so another attempt would fail too. */
    public static final ErrorCode UNKNOWN_MODEL = new ErrorCode("UnknownModel", ErrorCode.Blame.USER);

    /** A model that has just been added is unknown until the gateway's pods are replaced, which may take a minute. */
    static final int MAX_PAUSES = 60;

    /**
     * Sets {@link GatewayRun#model}, if the run has selected one. Fails with {@link #UNKNOWN_MODEL}, or as {@link Gateway#exchange} does.
     *
     * @param abandoned completes when nobody waits for the answer any more
     */
    public Future<Void> resolve(GatewayRun run, Future<Void> abandoned) {
        return run.modelName().isEmpty() || run.model() != null
                ? Future.succeededFuture()
                : ask(run, abandoned, MAX_PAUSES);
    }

    private Future<Void> ask(GatewayRun run, Future<Void> abandoned, int pausesLeft) {
        var agent = own;
        if (gateway == null || agent == null) {
            return Future.failedFuture(new SwarmException(ErrorCode.UNAVAILABLE, LlmExecutor.NO_MODEL));
        }
        var path = GatewayProtocol.NAMED_MODEL + "?name=" + URLEncoder.encode(run.modelName(), StandardCharsets.UTF_8);
        return gateway.exchange(run, path, null, true, 0, abandoned).compose(answer -> {
            if (answer.status() == 200) {
                run.model(agent.using(Json.read(answer.body(), AgentModel.class)));
                return Future.succeededFuture();
            }
            // A gateway may not have been restarted with a model that was just added.
            boolean unknown = answer.status() == 404;
            return unknown && pausesLeft > 0 && !abandoned.isComplete()
                    ? pause.get().compose(_ -> ask(run, abandoned, pausesLeft - 1))
                    : Future.failedFuture(new SwarmException(unknown ? UNKNOWN_MODEL : GatewayProtocol.UPSTREAM_FAILED,
                            "languageModels: the model gateway does not serve " + run.modelName() + ": "
                                    + JsonValues.errorMessage(answer.body())));
        });
    }
}
