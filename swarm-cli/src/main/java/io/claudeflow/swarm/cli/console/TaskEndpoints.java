package io.claudeflow.swarm.cli.console;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.claudeflow.swarm.cli.terminal.Terminal;
import io.claudeflow.swarm.client.caller.Listener;
import io.claudeflow.swarm.client.connection.SwarmConnection;
import io.claudeflow.swarm.client.kube.KubeApi;
import io.claudeflow.swarm.client.kube.KubeObject;
import io.claudeflow.swarm.client.logs.TaskLog;
import io.claudeflow.swarm.client.task.ArtifactDownload;
import io.claudeflow.swarm.client.task.LedgerTask;
import io.claudeflow.swarm.client.task.NamedTask;
import io.claudeflow.swarm.client.task.TablePart;
import io.claudeflow.swarm.client.task.TaskDraft;
import io.claudeflow.swarm.client.task.Tasks;
import io.claudeflow.swarm.client.yaml.Documents;
import io.claudeflow.swarm.jobs.history.TaskRow;
import io.claudeflow.swarm.jobs.input.EarlierUploads;
import io.claudeflow.swarm.jobs.input.Uploader;
import io.claudeflow.swarm.jobs.models.ModelSetting;
import io.claudeflow.swarm.jobs.patch.Candidate;
import io.claudeflow.swarm.jobs.patch.Part;
import io.claudeflow.swarm.jobs.retry.TaskRetry;
import io.claudeflow.swarm.jobs.submit.FollowUp;
import io.claudeflow.swarm.jobs.table.results.RepositoryRows;
import io.claudeflow.swarm.kit.error.ErrorCode;
import io.claudeflow.swarm.kit.error.SwarmException;
import io.claudeflow.swarm.kit.http.HttpReply;
import io.claudeflow.swarm.taskjson.conversation.Transcript;
import io.vertx.core.buffer.Buffer;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** What the console reads and does with one task. {@code name} is its name or its UID. */
final class TaskEndpoints {
    private static final int LAST_LINES = 200;
    private static final int PAGE = 100;
    private static final int MAX_CELL_CHARS = 300;

    private final SwarmConnection swarm;
    private final Tasks tasks;

    /**
     * @param status with the fields of the hive-mind's API
     * @param resource the metadata and status of the SwarmTask; null for other tasks
     * @param conversations without those of items and candidates, which the page reads when they are unfolded
     */
    private record Details(String uid, JsonNode status, @Nullable JsonNode resource,
            List<Conversation> conversations, List<Candidate> candidates, List<Part> parts) {}

    private record Conversation(String title, List<Transcript.Line> lines) {}

    TaskEndpoints(SwarmConnection swarm) {
        this.swarm = swarm;
        this.tasks = new Tasks(swarm.api(), swarm.namespace());
    }

    Map<String, Call.Endpoint> all() {
        return Map.ofEntries(Map.entry("POST /api/tasks", this::submit),
                Map.entry("GET /api/tasks/{name}", call -> details(named(call))),
                Map.entry("GET /api/tasks/{name}/manifest", call -> manifest(resource(call))),
                Map.entry("GET /api/tasks/{name}/placement",
                        call -> swarm.get("hivemind", named(call).path() + "/placement")),
                Map.entry("GET /api/tasks/{name}/items", this::items),
                Map.entry("GET /api/tasks/{name}/repositories", call -> repositories(resource(call))),
                Map.entry("GET /api/tasks/{name}/output", call -> output(named(call), call.get("item"))),
                Map.entry("GET /api/tasks/{name}/artifacts", call -> swarm.on(() -> artifacts(named(call)), "memory")),
                Map.entry("GET /api/tasks/{name}/conversation",
                        call -> swarm.on(() -> conversationOf(named(call), call.get("step"), call.get("attempt")),
                                "hivemind", "memory")),
                Map.entry("GET /api/approvals", _ -> awaitingApproval()),
                Map.entry("POST /api/tasks/{name}/continue",
                        call -> swarm.on(() -> followUp(named(call), call.field("message")), "hivemind", "memory")),
                Map.entry("POST /api/tasks/{name}/retry", this::retry),
                Map.entry("POST /api/tasks/{name}/cancel", call -> cancel(named(call))),
                Map.entry("POST /api/tasks/{name}/copy", call -> copy(resource(call))),
                Map.entry("POST /api/tasks/{name}/suspend", this::suspend),
                Map.entry("POST /api/tasks/{name}/delete", this::delete),
                Map.entry("POST /api/tasks/{name}/approvals",
                        call -> swarm.post(named(call).path() + "/approvals", call.body())));
    }

    private NamedTask named(Call call) throws InterruptedException {
        return swarm.task(call.get("name"));
    }

    private Object submit(Call call) {
        var script = call.field("script");
        if (script == null) {
            throw new SwarmException(ErrorCode.INVALID, "The script or prompt is empty.");
        }
        boolean prompt = "llm".equals(call.field("executor"));
        if (prompt && !ModelSetting.exists(swarm.cluster())) {
            throw new SwarmException(ErrorCode.INVALID, ModelSetting.missing(swarm.cluster()));
        }
        var tools = Optional.ofNullable(call.field("tool")).stream().toList();
        var draft = new TaskDraft(call.field("name"), prompt ? "prompt-" : "task-", script, swarm.name(),
                call.field("agentType"), List.of(),
                Map.of(), null, null, call.body().path("retries").asInt(-1), prompt ? tools : null);
        var fields = JsonNodeFactory.instance.objectNode();
        tools.forEach(tool -> fields.withArrayProperty("approve").add(tool));
        return Map.of("name", tasks.submit(draft, fields).name());
    }

    private Object followUp(NamedTask named, @Nullable String message) throws InterruptedException {
        if (message == null) {
            throw new SwarmException(ErrorCode.INVALID, "The message is empty.");
        }
        var uploader = new Uploader(swarm.memory(), Listener.SILENT);
        try {
            return Map.of("name",
                    new FollowUp(uploader)
                            .submit(tasks, named, new LedgerTask(swarm.api(), named, swarm::client), message)
                            .name());
        } catch (IOException e) {
            throw new SwarmException(ErrorCode.NOT_FOUND, String.valueOf(e.getMessage()), e);
        }
    }

    /** The tasks of clients. The page knows that of a SwarmTask from its status. */
    private List<TaskRow> awaitingApproval() throws InterruptedException {
        return swarm.get("hivemind", "/v1/tasks?submitter=all&since=1s&limit=500")
                .path("tasks")
                .valueStream()
                .map(task -> TaskRow.ofLedger(task, ""))
                .filter(task -> task.inputRequired() && !task.uid().contains("/"))
                .toList();
    }

    private List<Transcript.Line> conversationOf(NamedTask named, String step, String attempt)
            throws InterruptedException {
        var ledger = new LedgerTask(swarm.api(), named, swarm::client);
        return (attempt.matches("[1-9][0-9]{0,8}")
                ? ledger.conversation(step, Integer.parseInt(attempt))
                : ledger.readAll().conversation(named.uid(), step))
                .map(one -> conversation(one).lines())
                .orElse(List.of());
    }

    private Details details(NamedTask named) throws InterruptedException {
        var resource = named.resource() == null ? null : outline(named.resource());
        try {
            var state = swarm.on(() -> new LedgerTask(swarm.api(), named, swarm::client).read(), "hivemind", "memory");
            return new Details(named.uid(),
                    state.task().isObject() ? state.task() : JsonNodeFactory.instance.objectNode(),
                    resource,
                    state.conversations()
                            .stream()
                            .filter(one -> !state.task().has("uid") || one.id().endsWith("#"))
                            .map(TaskEndpoints::conversation)
                            .toList(),
                    Candidate.all(state), Part.all(state));
        } catch (SwarmException e) {
            if (resource == null) {
                throw e;
            }
            // Kubernetes still has the last status while the hive-mind or the memory is away.
            return new Details(named.uid(), resource.withObjectProperty("status"), resource, List.of(), List.of(),
                    List.of());
        }
    }

    private KubeObject resource(Call call) {
        return tasks.get(call.get("name"));
    }

    /** The spec may be large, so the page reads it only when its generation has changed. */
    private static JsonNode outline(KubeObject task) {
        ObjectNode outline = task.json().deepCopy();
        outline.withObjectProperty("metadata").retain("generation", "creationTimestamp", "labels");
        return outline.retain("metadata", "status");
    }

    private static Object manifest(KubeObject task) {
        ObjectNode manifest = task.json().deepCopy();
        manifest.retain("apiVersion", "kind", "metadata", "spec")
                .withObjectProperty("metadata")
                .retain("name", "namespace", "labels");
        return Map.of("spec", Tasks.correctedSpec(task), "yaml", Documents.yaml(manifest));
    }

    private static Conversation conversation(LedgerTask.Conversation conversation) {
        var transcript = new Transcript();
        return new Conversation(conversation.title(),
                conversation.entries().stream().flatMap(entry -> transcript.lines(entry).stream()).toList());
    }

    private Object items(Call call) throws InterruptedException {
        var query = new HashMap<>(Map.of("limit", String.valueOf(PAGE)));
        Stream.of("subtask", "phase", "after")
                .filter(name -> !call.get(name).isEmpty())
                .forEach(name -> query.put(name, call.get(name)));
        return swarm.get("hivemind", named(call).path() + "/items" + KubeApi.query(query));
    }

    /** The page of each task has its whole result. */
    private List<JsonNode> repositories(KubeObject template) {
        var rows = RepositoryRows.read(swarm.api(), template).rows();
        for (var row : rows) {
            var result = row.path("result").asText();
            if (result.length() > MAX_CELL_CHARS) {
                ((ObjectNode) row).put("result", result.substring(0, MAX_CELL_CHARS) + "…");
            }
        }
        return rows;
    }

    private Object output(NamedTask named, String item) throws InterruptedException {
        var printed = new ByteArrayOutputStream();
        var stream = new PrintStream(printed, true, StandardCharsets.UTF_8);
        new TaskLog(swarm.api(), new Terminal(stream, stream, false, false, 0, 0), named.name(), named.resource(),
                query -> swarm.get("hivemind", named.path() + "/logs" + KubeApi.query(query)),
                item.isEmpty() ? null : item, true)
                .printNewest();
        var lines = printed.toString(StandardCharsets.UTF_8).lines().toList();
        return lines.stream().skip(Math.max(0, lines.size() - LAST_LINES)).toList();
    }

    private Object retry(Call call) throws InterruptedException {
        var named = named(call);
        var corrections = new HashMap<String, String>();
        call.body().path("corrections").forEachEntry((key, script) -> corrections.put(key, script.asText()));
        if (named.resource() == null) {
            return swarm.post(named.path() + "/retry", call.body());
        }
        if (TablePart.of(named.resource()).isPresent()) {
            throw new SwarmException(ErrorCode.INVALID,
                    "The parts of a table share one budget, so a command has to run them again: swarm task retry "
                            + named.resource().name() + swarm.api().selection(swarm.namespace()));
        }
        new TaskRetry(call.body().path("all").asBoolean(), Map.of(), JsonNodeFactory.instance.objectNode(), corrections,
                null, null, call.body().path("items").valueStream().map(JsonNode::asText).toList())
                .send(swarm.api(), named.resource());
        return Map.of();
    }

    private Object cancel(NamedTask named) throws InterruptedException {
        return named.resource() == null
                ? swarm.post(named.path() + "/cancel", JsonNodeFactory.instance.objectNode())
                : Map.of("cancelled", tasks.cancel(named.name()));
    }

    private Object copy(KubeObject original) throws InterruptedException {
        var uploads = EarlierUploads.of(original, original.json().path("spec"));
        if (!uploads.names().isEmpty()) {
            uploads.claimForCopy(swarm.memory());
        }
        var draft = new TaskDraft(null, TaskDraft.prefixOf(original.name()), "", swarm.name(), null, List.of(),
                Map.of(), null, null, -1, null);
        return Map.of("name", tasks.copy(original, draft, JsonNodeFactory.instance.objectNode()).name());
    }

    private Object suspend(Call call) {
        tasks.suspend(resource(call), call.body().path("suspend").asBoolean());
        return Map.of();
    }

    private Object delete(Call call) {
        TablePart.all(swarm.api(), resource(call)).forEach(tasks::delete);
        return Map.of();
    }

    private HttpReply artifacts(NamedTask named) throws InterruptedException {
        try {
            return HttpReply.of(200, "application/zip",
                    Buffer.buffer(ArtifactDownload.zip(swarm.memory(), named)));
        } catch (IOException e) {
            throw new SwarmException(ErrorCode.NOT_FOUND, String.valueOf(e.getMessage()), e);
        }
    }
}
