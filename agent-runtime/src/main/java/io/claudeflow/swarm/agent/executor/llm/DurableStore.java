package io.claudeflow.swarm.agent.executor.llm;

import io.claudeflow.swarm.agent.checkpoint.CheckpointData;
import io.claudeflow.swarm.agent.executor.LlmStep;
import io.claudeflow.swarm.agent.llm.ConversationStore;
import io.claudeflow.swarm.agent.llm.NoAnswerException;
import io.claudeflow.swarm.agent.output.RunOutput;
import io.claudeflow.swarm.agent.output.ServiceWaits;
import io.claudeflow.swarm.agent.result.ResultStore;
import io.claudeflow.swarm.kit.error.ErrorCode;
import io.claudeflow.swarm.kit.error.SwarmException;
import io.claudeflow.swarm.mesh.memory.MemoryVariables;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.nio.charset.StandardCharsets;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Keeps a conversation in the step's checkpoints and, as long results are kept, in the shared memory. It waits while they are away. */
record DurableStore(Vertx vertx, ContextCalls agent, LlmStep step, @Nullable ResultStore parts,
        @Nullable PostponedCheckpoint postponed, RunOutput output) implements ConversationStore {
    private static final long PAUSE_MILLIS = 1_000;

    @Override
    public void checkpoint(String json) {
        var _ = agent.await(() -> {
            if (postponed != null) {
                postponed.replace();
            }
            return step.checkpoint().apply(CheckpointData.of(json.getBytes(StandardCharsets.UTF_8)));
        });
    }

    @Override
    public boolean postpone(String json, boolean paid) {
        var later = postponed;
        if (later != null) {
            agent.run(() -> later.set(json, paid));
        }
        return later != null;
    }

    @Override
    public boolean keep(String name, String json) {
        var bytes = json.getBytes(StandardCharsets.UTF_8);
        if (bytes.length > MemoryVariables.MAX_VALUE_BYTES) {
            throw new NoAnswerException("one message of the conversation takes " + Math.ceilDiv(bytes.length, 1 << 10)
                    + " KiB when it is stored, and the limit is " + (MemoryVariables.MAX_VALUE_BYTES >> 20)
                    + " MiB; ask for a shorter answer without pictures, or let the model write files");
        }
        var memory = parts;
        try {
            return memory != null
                    && patiently(() -> memory
                            .keep(step.calls().gateway().step().taskUid(), name, bytes)
                            .map(true));
        } catch (SwarmException e) {
            output.say("the shared memory does not take the conversation: " + e.getMessage());
            return false;
        }
    }

    @Override
    public String read(String name) {
        var memory = parts;
        if (memory == null) {
            throw new NoAnswerException(
                    "the beginning of the conversation was in the shared memory, which the swarm no longer has");
        }
        try {
            return new String(patiently(() -> memory.read(name)), StandardCharsets.UTF_8);
        } catch (SwarmException e) {
            throw new NoAnswerException(
                    "the beginning of the conversation "
                            + (e.code().equals(ErrorCode.UNAVAILABLE)
                                    ? "cannot be read: "
                                    : "is no longer in the shared memory, which keeps it for 7 days: ")
                            + e.getMessage());
        }
    }

    private <T> T patiently(Supplier<Future<T>> call) {
        return agent.await(() -> output.waits()
                .repeat(ServiceWaits.MEMORY, call, () -> vertx.timer(PAUSE_MILLIS), () -> agent.stopped().isEmpty()));
    }
}
