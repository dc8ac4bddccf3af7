package io.claudeflow.swarm.client.task;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import io.claudeflow.swarm.client.kube.KubeApi;
import io.claudeflow.swarm.client.service.HivemindClient;
import io.claudeflow.swarm.client.service.MemoryClient;
import io.claudeflow.swarm.client.service.ServiceClient;
import io.claudeflow.swarm.kit.bus.Json;
import io.claudeflow.swarm.kit.error.ErrorCode;
import io.claudeflow.swarm.kit.error.SwarmException;
import io.claudeflow.swarm.mesh.agent.AgentVariables;
import io.claudeflow.swarm.mesh.hivemind.DataPiece;
import io.claudeflow.swarm.mesh.hivemind.StepKey;
import io.claudeflow.swarm.taskjson.conversation.ConversationPart;
import io.claudeflow.swarm.taskjson.conversation.Entry;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** A SwarmTask or a task from the HTTP API, as the hive-mind and the shared memory know it. */
public final class LedgerTask implements AutoCloseable {
    private final KubeApi api;
    private final NamedTask named;
    private final HivemindClient hivemind;
    private final @Nullable MemoryClient memory;
    private final Map<String, String> parts = new HashMap<>();

    /** @param title names the task and the step */
    public record Conversation(String id, String title, List<Entry> entries) {
        /** @param step the path of a step, or the name of a subtask */
        public boolean isOf(String step) {
            return id.endsWith("#" + step) || id.endsWith("#" + StepKey.SUB + step);
        }
    }

    /** @param task its status, with the fields of the HTTP API */
    public record State(JsonNode task, List<Conversation> conversations) {
        /** That of one of the task's own steps. */
        public Optional<Conversation> conversation(String uid, String step) {
            return conversations.stream().filter(one -> one.id().equals(uid + "#" + step)).findFirst();
        }

        public boolean ended() {
            return task.has("finishedAt");
        }
    }

    /** @param services opens a client for the service with that name */
    public LedgerTask(KubeApi api, NamedTask named, Function<String, ServiceClient> services) {
        this.api = api;
        this.named = named;
        hivemind = new HivemindClient(services.apply("hivemind"));
        memory = named.swarm().text("status.endpoints.memory").isEmpty()
                ? null
                : new MemoryClient(services.apply("memory"));
    }

    /** Empty if the ledger does not have the task, because it has ended or was not submitted yet. */
    private Optional<JsonNode> inLedger() throws InterruptedException {
        try {
            return Optional.of(hivemind.get(named.path() + "/conversations"));
        } catch (SwarmException e) {
            if (!e.code().equals(ErrorCode.NOT_FOUND)) {
                throw e;
            }
            if (named.resource() == null) {
                throw named.unknown();
            }
            return Optional.empty();
        }
    }

    /** The calls that wait for approval. */
    public List<JsonNode> approvals() throws InterruptedException {
        return inLedger().stream().flatMap(found -> found.at("/task/approvals").valueStream()).toList();
    }

    public void decide(String id, boolean approved, String reason) throws InterruptedException {
        var _ = hivemind.post(named.path() + "/approvals",
                JsonNodeFactory.instance.objectNode().put("id", id).put("approved", approved).put("reason", reason));
    }

    /** Reads the conversations from the ledger, or after the task's end from the shared memory. */
    public State read() throws InterruptedException {
        var live = inLedger();

        if (live.isPresent()) {
            return new State(live.get().path("task"), live.get()
                    .path("conversations")
                    .valueStream()
                    .map(one -> conversation(one.path("taskUid").asText(), one.path("task").asText(),
                            one.path("step").asText(), one.path("checkpoint").asText()))
                    .toList());
        }
        var status = api
                .get(TaskPaths.one(Objects.requireNonNull(named.resource()).text("metadata.namespace"), named.name()))
                .path("status");
        return new State(status, status.has("finishedAt") ? archived() : List.of());
    }

    /** As {@link #read}, but also the conversations of an ended task that are too many for the ledger's answer. */
    public State readAll() throws InterruptedException {
        var state = read();
        if (state.conversations().size() >= RecordedData.of(state.task(), DataPiece.Kind.CONVERSATION).pieces()) {
            return state;
        }
        var archived = archived();
        return archived.size() > state.conversations().size() ? new State(state.task(), archived) : state;
    }

    /** The conversation of one step. If that attempt has ended, the thousands of other items are not read. */
    public Optional<Conversation> conversation(String step, int attempt) throws InterruptedException {
        try {
            var run = Json.read(text(ConversationPart.archiveKey(new StepKey(named.uid(), step, attempt))),
                    ConversationPart.Archived.class);
            return Optional.of(conversation(run.taskUid(), run.task(), run.step(), run.checkpoint()));
        } catch (SwarmException notArchived) {
            return readAll().conversation(named.uid(), step);
        }
    }

    private List<Conversation> archived() throws InterruptedException {
        if (memory == null) {
            return List.of();
        }
        var keys = new ArrayList<String>();
        memory.list(ConversationPart.ARCHIVE, Map.of("prefix", named.uid() + "/"),
                entry -> keys.add(entry.path("key").asText()));
        var last = new LinkedHashMap<String, ConversationPart.Archived>();
        keys.stream()
                .map(key -> Json.read(text(ConversationPart.ARCHIVE + "/" + key), ConversationPart.Archived.class))
                .sorted(Comparator.comparing(ConversationPart.Archived::at))
                .forEach(run -> last.merge(run.taskUid() + "#" + run.step(), run,
                        (one, other) -> other.attempt() > one.attempt() ? other : one));
        return last.values()
                .stream()
                .map(run -> conversation(run.taskUid(), run.task(), run.step(), run.checkpoint()))
                .toList();
    }

    private Conversation conversation(String taskUid, String task, String step, String checkpoint) {
        return new Conversation(taskUid + "#" + step, (task + " " + step).strip(),
                ConversationPart.parse(checkpoint)
                        .all(part -> parts.computeIfAbsent(part, _ -> text(AgentVariables.RESULTS + "/" + part))));
    }

    private String text(String key) {
        if (memory == null) {
            throw new SwarmException(ErrorCode.NOT_FOUND,
                    "the conversation was in the shared memory, which the swarm no longer has");
        }
        try {
            return new String(memory.get(key), StandardCharsets.UTF_8);
        } catch (SwarmException e) {
            throw new SwarmException(e.code(),
                    "a part of the conversation cannot be read from the shared memory, which keeps it for a week: "
                            + e.getMessage(),
                    e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new SwarmException(ErrorCode.UNAVAILABLE, "interrupted", e);
        }
    }

    /** See {@link TablePart#noteOnLateRows}. */
    public Optional<String> noteOnLateRows() {
        return TablePart.noteOnLateRows(named.resource());
    }

    @Override
    public void close() {
        hivemind.close();
        if (memory != null) {
            memory.close();
        }
    }
}
