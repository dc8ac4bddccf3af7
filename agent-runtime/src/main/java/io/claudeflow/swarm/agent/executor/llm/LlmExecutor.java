package io.claudeflow.swarm.agent.executor.llm;

import io.claudeflow.swarm.agent.executor.StepExecutor;
import io.claudeflow.swarm.agent.executor.StepListener;
import io.claudeflow.swarm.agent.executor.StepOutcome;
import io.claudeflow.swarm.agent.executor.StepRequest;
import io.claudeflow.swarm.agent.executor.StepRun;
import io.claudeflow.swarm.agent.executor.shell.ShellConfig;
import io.claudeflow.swarm.agent.executor.shell.ShellExecutor;
import io.claudeflow.swarm.agent.llm.ItemSchemas;
import io.claudeflow.swarm.agent.llm.Schemas;
import io.claudeflow.swarm.agent.recognition.PictureReader;
import io.claudeflow.swarm.agent.result.ResultStore;
import io.claudeflow.swarm.mesh.gateway.AgentModel;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/** Runs the steps whose script is a prompt. */
public final class LlmExecutor implements StepExecutor {
    public static final String NO_MODEL = "this agent has no language model; connect one with swarm llm use PROVIDER/MODEL, give its SwarmCluster spec.agentTemplate.llm, or see the agent's condition LlmReady";

    private final @Nullable Parts parts;
    private final ProviderGuard guard = new ProviderGuard();

    /** What all conversations of an agent share. The stores are null if the swarm has no shared memory. */
    public record Parts(Vertx vertx, AgentModel model, Gateway gateway, Schemas schemas, ShellExecutor shell,
            ShellConfig shellConfig,
            @Nullable ResultStore results, @Nullable SharedEntries entries, PictureReader.Services recognition) {

        /** @param selected the model of one step; null: the agent's own */
        Parts with(@Nullable AgentModel selected) {
            return selected == null
                    ? this
                    : new Parts(vertx, selected, gateway, schemas, shell, shellConfig, results, entries, recognition);
        }

        Parts forItem() {
            return new Parts(vertx, model, gateway, new ItemSchemas(schemas), shell, shellConfig, results, entries,
                    recognition);
        }
    }

    /** @param parts null: the agent has no language model */
    public LlmExecutor(@Nullable Parts parts) {
        this.parts = parts;
    }

    @Override
    public StepRun start(StepRequest request, StepListener listener) {
        var step = request.llm();
        if (parts == null || step == null) {
            return new Refused(Future.succeededFuture(StepOutcome.notStarted(NO_MODEL)));
        }
        return step.work().hasMerge()
                ? new MergeRun(parts.vertx(), parts.shell(), request, listener)
                        .start(step.work().getMerge())
                : new LlmRun(parts.with(step.calls().gateway().model()), guard, request, step, listener).start();
    }

    private record Refused(Future<StepOutcome> outcome) implements StepRun {
        @Override
        public void cancel(String reason, Duration grace) {
            // It has ended already.
        }

        @Override
        public void kill(String reason) {
            // It has ended already.
        }
    }
}
