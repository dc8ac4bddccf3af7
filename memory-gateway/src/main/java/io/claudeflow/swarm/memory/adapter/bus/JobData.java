package io.claudeflow.swarm.memory.adapter.bus;

import io.claudeflow.swarm.kit.bus.Json;
import io.claudeflow.swarm.memory.artifact.Artifacts;
import io.claudeflow.swarm.memory.entry.Entry;
import io.claudeflow.swarm.memory.entry.EntryId;
import io.claudeflow.swarm.memory.store.Batches;
import io.claudeflow.swarm.mesh.agent.AgentVariables;
import io.claudeflow.swarm.mesh.artifact.ArchivedRuns;
import io.claudeflow.swarm.mesh.memory.MemoryCommand;
import io.claudeflow.swarm.mesh.memory.TaskData;
import io.vertx.core.Future;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import org.jspecify.annotations.Nullable;

/** Carries out the commands that make the results of a job last as long as its task. Used on the memory's context. */
record JobData(TaskStores data) {
    Future<?> keep(MemoryCommand.KeepWithTask command) {
        var uid = command.taskUid();
        var results = Batches.run(command.keys(), key -> data.results().keepWithTask(uid, EntryId.parse(key)));
        return command.conversations()
                ? results.compose(_ -> data.results().conversations(uid))
                        .compose(ids -> Batches.run(ids, id -> keepConversation(uid, id)))
                : results;
    }

    /** Follows the chain of a conversation's parts. Each is named by the hash of its content, so the chain has no loop. */
    private Future<Void> keepConversation(String uid, EntryId id) {
        return data.results().keepWithTask(uid, id).compose(found -> {
            var earlier = found.map(entry -> earlierPart(id, entry)).orElse(null);
            return earlier == null
                    ? Future.succeededFuture()
                    : keepConversation(uid, new EntryId(AgentVariables.RESULTS, earlier));
        });
    }

    private static @Nullable String earlierPart(EntryId id, Entry entry) {
        try {
            var json = Json.MAPPER.readTree(entry.value().bytes());
            var part = id.namespace().equals(TaskData.CONVERSATIONS)
                    ? Json.MAPPER.readTree(json.path("checkpoint").asText())
                    : json;
            return part.path("earlier").textValue();
        } catch (IOException notAConversation) {
            return null;
        }
    }

    Future<Void> store(MemoryCommand.StoreRuns command) {
        var artifacts = data.artifacts();
        var run = new Artifacts.Run(command.taskUid(), ArchivedRuns.ARCHIVE.step(), ArchivedRuns.ARCHIVE.attempt());
        return (command.number() == 1 ? artifacts.remove(run) : Future.succeededFuture(0L))
                .compose(_ -> artifacts.put(run, command.number(), command.json().getBytes(StandardCharsets.UTF_8)))
                .compose(_ -> command.parts() == 0
                        ? Future.succeededFuture()
                        : artifacts.complete(run, command.parts(), 0));
    }
}
