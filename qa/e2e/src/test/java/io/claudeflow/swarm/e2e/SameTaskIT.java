package io.claudeflow.swarm.e2e;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.dataformat.yaml.YAMLMapper;
import io.claudeflow.swarm.client.kube.KubeObject;
import io.claudeflow.swarm.client.task.TaskStatus;
import io.claudeflow.swarm.hivemind.codec.EntryCodec;
import io.claudeflow.swarm.hivemind.ledger.LedgerCommand;
import io.claudeflow.swarm.kit.tls.Certificates;
import io.claudeflow.swarm.mesh.hivemind.TaskSpec;
import io.claudeflow.swarm.mesh.task.TasksClient;
import io.claudeflow.swarm.mesh.task.TasksClientConfig;
import io.claudeflow.swarm.mesh.task.v1.Work;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.vertx.core.net.SocketAddress;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.UnaryOperator;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;

/** A task with every field is stored the same, whichever API it comes through. TaskReaderTest checks that the file has every field. */
@OnSharedSwarm
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class SameTaskIT {
    private static final YAMLMapper YAML = new YAMLMapper();
    private static final int LOG_HEADER_BYTES = 8;
    private static final int RANDOM_TASKS = 20;

    private final LocalSwarm swarm;
    private final Vertx vertx = Vertx.vertx();
    private final URI hivemind;
    private final String token;
    private final TasksClient grpc;
    private final LlmSwarm own;
    /** Each submits a task and returns the answer or the error. */
    private final Map<String, UnaryOperator<String>> clients = Map.of("http", this::byHttp, "grpc", this::byGrpc, "bus",
            this::byBus);

    SameTaskIT(LocalSwarm swarm) {
        this.swarm = swarm;
        own = new LlmSwarm(swarm, "same").apply(
                "{topology: mesh, replicas: 1, hiveMind: {replicas: 1}, neural: {enabled: false}, memory: {replication: 1}, agentTemplate: {llm: {endpoint: 'http://127.0.0.1:1'}},"
                        + " languageModels: [{name: openai/gpt-5-mini, endpoint: 'http://127.0.0.1:1'}, {name: anthropic/claude-sonnet-4-5, endpoint: 'http://127.0.0.1:1'}]}");
        swarm.kubectl("wait", "-n", "same", "--for=condition=Ready", "swarmcluster/llm", "--timeout=3m").ok();
        hivemind = URI.create(swarm.bash("swarm endpoint hivemind -n same").ok().out().strip());
        token = swarm.bash("swarm token -n same").ok().out().strip();
        grpc = new TasksClient(vertx,
                TasksClientConfig.of(List.of(SocketAddress.inetSocketAddress(hivemind.getPort(), hivemind.getHost())),
                        () -> token, Certificates.NONE));
    }

    @AfterAll
    void end() {
        grpc.close().eventually(vertx::close).await();
        own.close();
    }

    /** No agent matches, so the task waits. */
    private static ObjectNode everyField() throws IOException {
        return read("libs/task-json/src/test/resources/io/claudeflow/swarm/taskjson/every-field.yaml");
    }

    private static ObjectNode read(String file) throws IOException {
        return (ObjectNode) YAML.readTree(LocalSwarm.REPOSITORY.resolve(file).toFile());
    }

    @Test
    void theLedgerStoresTheSameTask() throws IOException {
        var task = everyField();
        // These go with neither artifacts nor two lists of items. The random tasks have them.
        task.remove("reuse");
        task.withObjectProperty("each").remove("data");
        swarm.kubectlWithInput(
                "---\n{apiVersion: swarm.claudeflow.io/v1alpha1, kind: SwarmTask, metadata: {name: same-kubectl}, spec: "
                        + task + "}",
                "create", "-n", "same", "-f", "-").ok();
        var expected = Awaitility.await()
                .until(this::stored, tasks -> tasks.containsKey("same-kubectl"))
                .get("same-kubectl");

        for (var client : clients.entrySet()) {
            var name = "same-" + client.getKey();
            var answer = client.getValue().apply(task.put("name", name).toString());
            assertEquals(expected, stored().get(name), answer);
        }
        swarm.bash(
                "swarm task cancel -n same $(swarm task list -n same -o wide | grep ^same- | grep -oE '[0-9a-f-]{36}[.][0-9]+')")
                .ok()
                .inOrder("Cancelled", "Cancelled", "Cancelled");

    }

    @Tag("thorough")
    @Test
    void randomTasksGetTheSameSpecAndWarningsOrTheSameRefusal() throws IOException {
        var random = new Random(69);
        int refused = 0;
        for (int number = 0; number < RANDOM_TASKS; number++) {
            var task = everyField();
            task.properties()
                    .removeIf(field -> !Set.of("task", "agentSelector").contains(field.getKey())
                            && random.nextInt(3) > 0);
            // The CRD refuses these two together before the task exists.
            if (task.has("artifacts")) {
                task.remove("reuse");
            }
            var name = "random-" + number;
            swarm.kubectlWithInput("---\n{apiVersion: swarm.claudeflow.io/v1alpha1, kind: SwarmTask, metadata: {name: "
                    + name + "}, spec: " + task + "}", "create", "-n", "same", "-f", "-").ok();
            var status = Awaitility.await()
                    .until(() -> swarm.get("/apis/swarm.claudeflow.io/v1alpha1/namespaces/same/swarmtasks/" + name)
                            .path("status"), seen -> seen.toString().matches(".*\"(Submitted|Invalid)\".*"));
            var expected = stored().get(name);
            refused += expected == null ? 1 : 0;
            for (var client : clients.entrySet()) {
                var answer = client.getValue().apply(task.put("name", name + client.getKey()).toString());
                assertEquals(expected, stored().get(name + client.getKey()), answer);
                assertTrue(expected != null || answer.contains(status.path("message").asText()), answer + status);
            }
        }
        assertTrue(refused > 0 && refused < RANDOM_TASKS, refused + " were refused");
    }

    @Test
    void theCommandReadsTheSameStatusFromBothApis() throws IOException {
        var scripts = Map.of(0, "echo done", 7, "echo no; exit 7");
        for (var script : scripts.entrySet()) {
            var name = "status-" + script.getKey();
            var spec = YAML.createObjectNode().put("task", script.getValue());
            spec.putObject("retries").put("limit", 0);
            swarm.kubectlWithInput("---\n{apiVersion: swarm.claudeflow.io/v1alpha1, kind: SwarmTask, metadata: {name: "
                    + name + "}, spec: " + spec + "}", "create", "-n", "same", "-f", "-").ok();
            var fromKubectl = Awaitility.await()
                    .until(() -> TaskStatus.ofResource(new KubeObject(
                            swarm.get("/apis/swarm.claudeflow.io/v1alpha1/namespaces/same/swarmtasks/" + name))),
                            TaskStatus::hasEnded);
            var uid = YAML.readTree(byHttp(spec.toString())).path("uid").asText();
            var curl = new Command(
                    List.of("curl", "-fsS", "-H", "Authorization: Bearer " + token, hivemind + "/v1/tasks/" + uid),
                    Map.of(), LocalSwarm.REPOSITORY);
            var fromHttp = Awaitility.await()
                    .until(() -> TaskStatus.ofHttp(YAML.readTree(curl.run(Duration.ofMinutes(1), "").ok().out())),
                            TaskStatus::hasEnded);

            // The two runs differ only in how long they took.
            assertEquals(fromKubectl.toString().replaceFirst("duration=[^]]+", ""),
                    fromHttp.toString().replaceFirst("duration=[^]]+", ""));
            assertEquals(script.getKey(), fromHttp.exitCode());
            assertEquals(1, fromHttp.execution().agents().size());
        }
    }

    @Test
    void allOtherFieldsOfTheCrdAreRefusedByName() throws IOException {
        var others = new TreeSet<String>();
        read("k8s/crds/swarmtasks.yaml").at("/spec/versions/0/schema/openAPIV3Schema/properties/spec/properties")
                .fieldNames()
                .forEachRemaining(others::add);
        everyField().fieldNames().forEachRemaining(others::remove);
        assertTrue(others.contains("schedule"), others::toString);

        for (var field : others) {
            clients.forEach((api, client) -> {
                var answer = client.apply("{\"task\": \"true\", \"" + field + "\": {}}");
                assertTrue(answer.matches("(?s).*" + field + ": [^;]*(SwarmTask|a request of its own).*"),
                        api + ": " + answer);
            });
        }
    }

    private String byHttp(String task) {
        var curl = List.of("curl", "-sS", "-H", "Authorization: Bearer " + token, hivemind + "/v1/tasks",
                "--data-binary", "@-");
        return new Command(curl, Map.of(), LocalSwarm.REPOSITORY).run(Duration.ofMinutes(1), task).ok().out();
    }

    private String byGrpc(String task) {
        return grpc.submit("", Work.newBuilder().setJson(task).build())
                .accepted()
                .otherwise(cause -> String.valueOf(cause.getMessage()))
                .await();
    }

    private String byBus(String task) {
        var reply = Promise.<String>promise();
        var client = vertx.createWebSocketClient();
        return client.connect(hivemind.getPort(), hivemind.getHost(), "/eventbus/websocket")
                .compose(socket -> socket.handler(frame -> reply.tryComplete(frame.toString()))
                        .writeTextMessage(
                                """
                                        {"type": "send", "address": "swarm.tasks.submit", "replyAddress": "reply", "headers": {"Authorization": "Bearer %s"}, "body": %s}
                                        """
                                        .formatted(token, task)))
                .compose(_ -> reply.future())
                .eventually(client::close)
                .await();
    }

    /** The submitted tasks by name, from the replica's Raft log. Each entry has its length before it and a checksum after it. */
    private Map<String, TaskSpec> stored() throws IOException {
        var volume = swarm
                .get("/api/v1/namespaces/same/persistentvolumeclaims/data-llm-hivemind-0")
                .at("/spec/volumeName");
        var tasks = new HashMap<String, TaskSpec>();
        try (var files = Files.walk(swarm.dataDirectory().resolve("volumes").resolve(volume.asText()))) {
            for (var segment : files.filter(file -> file.getFileName().toString().startsWith("log_")).toList()) {
                var in = new ByteArrayInputStream(Files.readAllBytes(segment));
                in.skipNBytes(LOG_HEADER_BYTES);
                for (var entry = LogEntryProto.parseDelimitedFrom(in); entry != null
                        && entry.getTerm() > 0; entry = LogEntryProto.parseDelimitedFrom(in)) {
                    in.skipNBytes(Integer.BYTES);
                    if (entry.hasStateMachineLogEntry()) {
                        EntryCodec.read(entry.getStateMachineLogEntry().getLogData().asReadOnlyByteBuffer())
                                .commands()
                                .forEach(command -> {
                                    if (command instanceof LedgerCommand.Submit(var task, _)) {
                                        tasks.put(task.name(), task.spec());
                                    }
                                });
                    }
                }
            }
        }
        return tasks;
    }
}
