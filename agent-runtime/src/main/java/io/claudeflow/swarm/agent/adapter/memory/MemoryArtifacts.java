package io.claudeflow.swarm.agent.adapter.memory;

import io.claudeflow.swarm.agent.artifact.ArtifactStore;
import io.vertx.core.Context;
import io.vertx.core.Future;
import java.time.Duration;
import java.util.Optional;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Sends the requests of runs for artifacts on the agent's context. */
public record MemoryArtifacts(Context context, MemoryClient memory) implements ArtifactStore {
    private static final Duration DEADLINE = Duration.ofSeconds(60);

    @Override
    public Future<byte[]> send(String path, byte @Nullable [] content, Consumer<String> warnings) {
        return Future.future(answer -> context
                .runOnContext(_ -> (content == null ? memory.get(path, DEADLINE) : memory.put(path, content, DEADLINE))
                        .onSuccess(reply -> Optional.ofNullable(reply.warning()).ifPresent(warnings))
                        .compose(MemoryClient.Reply::content)
                        .onComplete(answer)));
    }
}
