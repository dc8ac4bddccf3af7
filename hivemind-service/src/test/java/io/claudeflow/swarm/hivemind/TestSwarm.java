package io.claudeflow.swarm.hivemind;

import static org.awaitility.Awaitility.await;

import io.claudeflow.swarm.kit.bus.Bus;
import io.claudeflow.swarm.kit.cluster.MeshVertx;
import io.claudeflow.swarm.kit.config.Environment;
import io.claudeflow.swarm.kit.config.TimeoutScale;
import io.claudeflow.swarm.kit.names.DnsCaching;
import io.claudeflow.swarm.kit.names.HostsFileResolverProvider;
import io.claudeflow.swarm.kit.tls.Certificates;
import io.claudeflow.swarm.kit.trace.TraceContext;
import io.claudeflow.swarm.mesh.agent.v1.Assign;
import io.claudeflow.swarm.mesh.agent.v1.Outcome;
import io.claudeflow.swarm.mesh.environment.MeshPorts;
import io.claudeflow.swarm.mesh.environment.MeshVariables;
import io.claudeflow.swarm.mesh.hivemind.AgentDeclaration;
import io.claudeflow.swarm.mesh.hivemind.HivemindChannels;
import io.claudeflow.swarm.mesh.hivemind.HivemindCommand;
import io.claudeflow.swarm.mesh.hivemind.HivemindReply;
import io.claudeflow.swarm.mesh.hivemind.HivemindVariables;
import io.claudeflow.swarm.mesh.hivemind.SwarmState;
import io.claudeflow.swarm.mesh.hivemind.TaskOrigin;
import io.claudeflow.swarm.mesh.hivemind.TaskSpec;
import io.claudeflow.swarm.mesh.hivemind.TaskState;
import io.claudeflow.swarm.mesh.task.TasksClient;
import io.claudeflow.swarm.mesh.task.TasksClientConfig;
import io.claudeflow.swarm.mesh.token.Tokens;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.net.SocketAddress;
import java.io.IOException;
import java.net.InetAddress;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** A whole hive-mind: replicas as applications on loopback addresses in one Vert.x, with an event bus, and agents over gRPC. */
final class TestSwarm implements AutoCloseable {
    static final String UID = "7c9e6679-7425-40de-944b-e07fc1f90ae7";
    /** For tests that kill nothing: with these timeouts, a busy machine causes no election and loses no agent. */
    static final TimeoutScale LONG_TIMEOUTS = new TimeoutScale(5);

    final Vertx vertx = MeshVertx.alone();
    private final Bus bus = new Bus(vertx);
    private final Tokens tokens = new Tokens();
    private final Path folder;
    private final String network;
    private final int replicas;
    private final Map<Integer, HivemindVerticle> deployed = new ConcurrentHashMap<>();
    private final List<ScriptedAgent> agents = new ArrayList<>();
    private final List<TasksClient> clients = new ArrayList<>();
    private volatile @Nullable SwarmState state;
    private TimeoutScale timeoutScale = TimeoutScale.UNCHANGED;

    /** @param network the first three numbers of the replicas' addresses, used by this test only; {@code ::} for one replica with IPv6 */
    TestSwarm(Path folder, String network, int replicas) throws IOException {
        this(folder, network, replicas, replicas);
    }

    /** @param most how many replicas there may be later */
    TestSwarm(Path folder, String network, int replicas, int most) throws IOException {
        this.folder = folder;
        this.network = network;
        this.replicas = replicas;
        DnsCaching.anew();
        var hosts = IntStream.range(0, most)
                .mapToObj(n -> address(n) + " " + host(n) + "\n")
                .collect(Collectors.joining());
        System.setProperty(HostsFileResolverProvider.PROPERTY,
                Files.writeString(folder.resolve("hosts-" + network), hosts).toString());
        for (int n = 0; n < most; n++) {
            // The JVM may cache the address from the previous test for a second.
            int ordinal = n;
            await().until(() -> InetAddress.getByName(host(ordinal)).equals(InetAddress.ofLiteral(address(ordinal))));
        }
        var group = Files.createDirectories(folder.resolve("group"));
        Files.writeString(group.resolve(HivemindVariables.GROUP_ID), UID);
        Files.writeString(group.resolve(HivemindVariables.EPOCH), "1");
        Files.writeString(group.resolve(HivemindVariables.STATE), "Founding");
        Files.writeString(group.resolve(HivemindVariables.FOUNDERS),
                IntStream.range(0, replicas).mapToObj(String::valueOf).collect(Collectors.joining(",")));
        var secret = Files.createDirectories(folder.resolve("secret"));
        Files.writeString(secret.resolve("token"), "peer-secret");
    }

    private static String host(int ordinal) {
        return "demo-hivemind-" + ordinal + ".demo-mesh.ns.svc";
    }

    String address(int ordinal) {
        return network + (network.endsWith(":") ? "" : ".") + (ordinal + 1);
    }

    void start(TimeoutScale scale) throws Exception {
        timeoutScale = scale;
        start();
    }

    void start() throws Exception {
        bus.subscribe(HivemindChannels.STATE, told -> state = told).await();
        var starts = IntStream.range(0, replicas).mapToObj(this::begin).toList();
        Future.all(starts).<Void>mapEmpty().await();
    }

    Future<String> begin(int ordinal) {
        var replica = new HivemindVerticle(environment(ordinal));
        return vertx.deployVerticle(replica).onSuccess(_ -> deployed.put(ordinal, replica));
    }

    /** From now on a replica with an empty volume does not found a group. */
    void establish() throws IOException {
        Files.writeString(folder.resolve("group").resolve(HivemindVariables.STATE), "Established");
    }

    void stop(int ordinal) throws Exception {
        Objects.requireNonNull(deployed.remove(ordinal)).shutdown(Duration.ofSeconds(20)).await();
    }

    /** Stops a replica without a handover of its leadership. */
    void kill(int ordinal) {
        Objects.requireNonNull(deployed.remove(ordinal)).shutdown(Duration.ZERO).await();
    }

    private Environment environment(int ordinal) {
        return new Environment(Map.ofEntries(Map.entry(MeshVariables.POD_NAME, "demo-hivemind-" + ordinal),
                Map.entry(MeshVariables.POD_IP, address(ordinal)), Map.entry(MeshVariables.CLUSTER, "demo"),
                Map.entry(MeshVariables.CLUSTER_UID, UID), Map.entry(MeshVariables.MESH_SERVICE, "demo-mesh.ns.svc"),
                Map.entry(HivemindVariables.DATA, "/data-" + ordinal), Map.entry(HivemindVariables.GROUP, "/group"),
                Map.entry(HivemindVariables.PEER_SECRET, "/secret"),
                Map.entry(HivemindVariables.LEASE, timeoutScale.times() + "s"),
                Map.entry(TimeoutScale.VARIABLE, String.valueOf(timeoutScale.times())),
                Map.entry(HivemindVariables.TCP_BRIDGE, "true"), Map.entry(HivemindVariables.HEARTBEAT, "100ms")),
                folder);
    }

    /** The leader, according to the last state on the event bus. */
    int leader() {
        var now = state;
        return now == null ? -1 : now.leader();
    }

    @Nullable
    SwarmState state() {
        return state;
    }

    void forgetState() {
        state = null;
    }

    /** Asks the leader, and repeats the request while there is none. */
    HivemindReply ask(HivemindCommand command) {
        return await()
                .pollDelay(Duration.ZERO)
                .ignoreExceptions()
                .until(() -> once(command),
                        reply -> !(reply instanceof HivemindReply.NotLeader));
    }

    private HivemindReply once(HivemindCommand command) throws Exception {
        return request(command, Duration.ofSeconds(3)).await();
    }

    /** Asks the leader once. */
    Future<HivemindReply> request(HivemindCommand command) {
        return request(command, Duration.ofSeconds(20));
    }

    private Future<HivemindReply> request(HivemindCommand command, Duration deadline) {
        return bus.request(HivemindChannels.replica(Math.max(0, leader())),
                new HivemindCommand.Request(UID, null, command), TraceContext.root(), deadline);
    }

    void trust() {
        var trust = tokens.trust();
        ask(new HivemindCommand.TrustUpdate(trust.issuer(), trust.audience(), trust.namespace(),
                trust.serviceAccount(), trust.userAccount(), trust.jobAccount(), trust.jwks()));
    }

    void declare(String... names) {
        ask(new HivemindCommand.DeclareAgents(
                Arrays.stream(names)
                        .map(name -> new AgentDeclaration("uid-" + name, name, "pod-" + name, "coder", 50, List.of(),
                                List.of(), Map.of(), 4, true, 1, null))
                        .toList(),
                Long.MAX_VALUE));
    }

    ScriptedAgent agent(String name, List<Integer> gateways, Function<Assign, @Nullable Outcome> script) {
        var agent = new ScriptedAgent(vertx, gateways.stream().map(this::address).toList(),
                tokens.of(name, "pod-" + name), script);
        agents.add(agent);
        return agent;
    }

    /** A client that submits tasks over gRPC, with its own session. */
    TasksClient client(String token) {
        return client(token, UUID.randomUUID().toString());
    }

    TasksClient client(String token, String session) {
        var endpoints = IntStream.range(0, replicas)
                .mapToObj(n -> SocketAddress.inetSocketAddress(MeshPorts.GATEWAY, address(n)))
                .toList();
        var client = new TasksClient(vertx,
                new TasksClientConfig(endpoints, () -> token, session, Duration.ofSeconds(20), Certificates.NONE,
                        10_000));
        clients.add(client);
        return client;
    }

    Tokens tokens() {
        return tokens;
    }

    HivemindReply submit(String uid, TaskSpec spec) {
        return ask(Fixtures.submitTask(uid, TaskOrigin.KUBERNETES, "ns", "task-" + uid, "", 1, spec, ""));
    }

    /** All tasks by UID. */
    Map<String, TaskState> tasks() {
        var page = (HivemindReply.TaskPage) ask(new HivemindCommand.TailTasks(0, 10_000, Duration.ZERO));
        return page.tasks().stream().collect(Collectors.toMap(TaskState::taskUid, task -> task));
    }

    /** The value of a family without labels in a replica's metrics; NaN: it is missing. */
    double gauge(int ordinal, String family) throws IOException {
        return scrape(ordinal).filter(line -> line.startsWith(family + " "))
                .mapToDouble(TestSwarm::value)
                .findFirst()
                .orElse(Double.NaN);
    }

    /** The sum over all series with that name and that text in their labels, on all running replicas. */
    double sum(String name, String label) throws IOException {
        double sum = 0;
        for (var ordinal : List.copyOf(deployed.keySet())) {
            sum += scrape(ordinal)
                    .filter(line -> line.matches(Pattern.quote(name) + "[{ ].*") && line.contains(label))
                    .mapToDouble(TestSwarm::value)
                    .sum();
        }
        return sum;
    }

    private static double value(String line) {
        return Double.parseDouble(line.substring(line.lastIndexOf(' ')));
    }

    private Stream<String> scrape(int ordinal) throws IOException {
        var metrics = URI.create("http://" + address(ordinal) + ":" + MeshPorts.MONITORING + "/metrics");
        try (var in = metrics.toURL().openStream()) {
            return new String(in.readAllBytes(), StandardCharsets.UTF_8).lines();
        }
    }

    @Override
    public void close() throws Exception {
        for (var client : clients) {
            client.close().await();
        }
        agents.forEach(ScriptedAgent::stop);
        for (var ordinal : List.copyOf(deployed.keySet())) {
            stop(ordinal);
        }
        vertx.close().await();
        System.clearProperty(HostsFileResolverProvider.PROPERTY);
    }
}
