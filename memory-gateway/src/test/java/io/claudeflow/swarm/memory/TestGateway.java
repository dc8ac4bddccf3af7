package io.claudeflow.swarm.memory;

import static org.junit.jupiter.api.Assertions.assertTrue;

import io.claudeflow.swarm.kit.bus.Bus;
import io.claudeflow.swarm.kit.cluster.MeshVertx;
import io.claudeflow.swarm.kit.config.Environment;
import io.claudeflow.swarm.kit.error.ErrorCode;
import io.claudeflow.swarm.kit.error.SwarmException;
import io.claudeflow.swarm.kit.trace.TraceContext;
import io.claudeflow.swarm.mesh.backup.BackupChannels;
import io.claudeflow.swarm.mesh.backup.BackupPart;
import io.claudeflow.swarm.mesh.backup.PartTransfer;
import io.claudeflow.swarm.mesh.environment.MeshPorts;
import io.claudeflow.swarm.mesh.environment.MeshVariables;
import io.claudeflow.swarm.mesh.hivemind.HivemindChannels;
import io.claudeflow.swarm.mesh.hivemind.HivemindCommand;
import io.claudeflow.swarm.mesh.hivemind.HivemindReply;
import io.claudeflow.swarm.mesh.hivemind.SwarmState;
import io.claudeflow.swarm.mesh.memory.MemoryBackend;
import io.claudeflow.swarm.mesh.memory.MemoryChannels;
import io.claudeflow.swarm.mesh.memory.MemoryCommand;
import io.claudeflow.swarm.mesh.memory.MemoryReply;
import io.claudeflow.swarm.mesh.memory.MemoryVariables;
import io.claudeflow.swarm.mesh.memory.TaskData;
import io.claudeflow.swarm.mesh.memory.v1.DataReplies;
import io.claudeflow.swarm.mesh.memory.v1.DataReply;
import io.claudeflow.swarm.mesh.memory.v1.DataRequest;
import io.claudeflow.swarm.mesh.memory.v1.DataRequests;
import io.claudeflow.swarm.mesh.token.Tokens;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import org.awaitility.Awaitility;

/** A gateway with a real Redis, and a fake hive-mind that only supplies credentials and records of artifacts. */
final class TestGateway implements AutoCloseable {
    private static final String HOST = "127.45.0.1";
    private static final String UID = "4c5cb6a4-5a86-4a3e-9c19-0e1f6f3fd9a1";

    /** The storage quota per agent, in bytes. */
    static final int QUOTA = 4 << 20;

    final RedisProcess redis;
    final Tokens tokens = new Tokens();
    /** The ledger's records of artifacts, by task. */
    final Map<String, HivemindReply.Artifacts> artifacts = new ConcurrentHashMap<>();
    private final Vertx vertx = MeshVertx.alone();
    final Bus bus = new Bus(vertx);
    private final Map<String, String> pods = new ConcurrentHashMap<>();
    private final HttpClient client = HttpClient.newHttpClient();
    private final MemoryGatewayVerticle gateway;
    private long changes;

    TestGateway(Path folder) throws IOException {
        this(folder, Map.of());
    }

    /** @param more further variables */
    TestGateway(Path folder, Map<String, String> more) throws IOException {
        redis = RedisProcess.start(folder);
        Files.writeString(folder.resolve(MemoryVariables.PASSWORD), RedisProcess.PASSWORD);
        Files.writeString(Files.createDirectory(folder.resolve("keys")).resolve("key"), "0123456789".repeat(4));
        var variables = new HashMap<>(Map.of(MeshVariables.CLUSTER, "demo", MeshVariables.POD_NAMESPACE, "team",
                MeshVariables.CLUSTER_UID, UID, MeshVariables.POD_IP, HOST, MemoryBackend.REDIS.variable(),
                redis.address(),
                MemoryVariables.CREDENTIALS, "/", MemoryVariables.KEYS, "/keys/key",
                MemoryVariables.AGENT_QUOTA, String.valueOf(QUOTA)));
        variables.putAll(more);
        gateway = new MemoryGatewayVerticle(new Environment(variables, folder));
        bus.serve(HivemindChannels.replica(0), (request, _) -> Future.succeededFuture(answer(request))).await();
        vertx.deployVerticle(gateway).await();
    }

    private HivemindReply answer(HivemindCommand.Request request) {
        if (request.command() instanceof HivemindCommand.CheckHolder check) {
            if (check.taskUid().equals("foreign")) {
                throw new SwarmException(ErrorCode.FORBIDDEN, "the agent runs none of its steps");
            }
            return new HivemindReply.Committed(1);
        }
        if (request.command() instanceof HivemindCommand.CheckLogWriter check) {
            return answer(new HivemindCommand.Request(UID, null,
                    new HivemindCommand.CheckHolder(check.taskUid(), check.agent())));
        }
        if (request.command() instanceof HivemindCommand.ReadArtifacts read) {
            return Optional.ofNullable(artifacts.get(read.taskUid()))
                    .orElseThrow(() -> new SwarmException(ErrorCode.NOT_FOUND, "there is no such task"));
        }
        return request.command() instanceof HivemindCommand.ReadCredentials
                ? new HivemindReply.Credentials(tokens.trust(), pods)
                : new HivemindReply.NotLeader(-1);
    }

    /** Publishes that the credentials have changed. */
    void publish() {
        bus.publish(HivemindChannels.STATE, new SwarmState(UID, 1, 1, 0, List.of(0), null, 0, Map.of(), 0, 0,
                SwarmState.Drain.NONE, List.of(), ++changes, 0, List.of(), List.of(), List.of()));
    }

    void awaitReady() {
        Awaitility.await("a gateway that is ready")
                .until(() -> gateway.health().parts().values().stream().allMatch("started"::equals)
                        && gateway.health().ready());
    }

    /** Sends a command of the mesh operator. */
    MemoryReply ask(MemoryCommand command) {
        return bus.request(MemoryChannels.GATEWAY, new MemoryCommand.Request(UID, command), TraceContext.root())
                .await();
    }

    /** Restores an empty backup of the swarm {@code namespace/name}. */
    void restoreFrom(String origin) {
        bus.request(BackupChannels.part(BackupPart.MEMORY, 0),
                new PartTransfer.Request(UID, new PartTransfer.Import(0, new byte[0], true, origin, false)),
                TraceContext.root()).await();
    }

    /** Declares an agent; returns its token. */
    String agent(String name) {
        pods.put(name + "-uid", name);
        publish();
        return tokens.of(name, name + "-uid");
    }

    void remove(String agent) {
        pods.remove(agent + "-uid");
        publish();
    }

    static HttpRequest.Builder request(String path) {
        return HttpRequest.newBuilder(URI.create("http://" + HOST + ":" + MeshPorts.MEMORY + path))
                .timeout(Duration.ofSeconds(20));
    }

    /** @param headers names and values, alternating */
    HttpResponse<String> send(String method, String path, String token, String body, String... headers) {
        var request = request(path).method(method, BodyPublishers.ofString(body))
                .header("Authorization", "Bearer " + token);
        for (int at = 0; at < headers.length; at += 2) {
            request.header(headers[at], headers[at + 1]);
        }
        return send(request);
    }

    HttpResponse<String> send(HttpRequest.Builder request) {
        try {
            return client.send(request.build(), BodyHandlers.ofString());
        } catch (IOException | InterruptedException e) {
            throw new AssertionError(e);
        }
    }

    List<DataReply> batch(String token, List<DataRequest> requests) throws IOException, InterruptedException {
        var body = DataRequests.newBuilder().addAllRequests(requests).build().toByteArray();
        var answer = client.send(request(TaskData.BATCH_PATH).header("Authorization", "Bearer " + token)
                .POST(BodyPublishers.ofByteArray(body))
                .build(), BodyHandlers.ofByteArray());
        assertTrue(answer.statusCode() == 200, () -> "status " + answer.statusCode());
        return DataReplies.parseFrom(answer.body()).getRepliesList();
    }

    InetSocketAddress address() {
        return new InetSocketAddress(HOST, MeshPorts.MEMORY);
    }

    String metrics() {
        var scraped = send(
                HttpRequest.newBuilder(URI.create("http://" + HOST + ":" + MeshPorts.MONITORING + "/metrics")));
        assertTrue(scraped.statusCode() == 200, scraped::body);
        return scraped.body();
    }

    @Override
    public void close() {
        gateway.shutdown(Duration.ofSeconds(5)).await();
        vertx.close().await();
        redis.close();
    }
}
