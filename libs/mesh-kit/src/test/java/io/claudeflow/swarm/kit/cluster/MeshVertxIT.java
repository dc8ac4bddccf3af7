package io.claudeflow.swarm.kit.cluster;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.hazelcast.instance.impl.HazelcastInstanceProxy;
import com.hazelcast.spi.impl.operationservice.Operation;
import io.claudeflow.swarm.kit.bus.Bus;
import io.claudeflow.swarm.kit.error.ErrorCode;
import io.claudeflow.swarm.kit.error.SwarmException;
import io.claudeflow.swarm.kit.names.DnsCaching;
import io.claudeflow.swarm.kit.names.HostsFileResolverProvider;
import io.claudeflow.swarm.kit.tls.Certificates;
import io.claudeflow.swarm.kit.trace.TraceContext;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.internal.VertxInternal;
import java.lang.management.ManagementFactory;
import java.net.Inet6Address;
import java.net.NetworkInterface;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.awaitility.Awaitility;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

/** The tests mostly wait, and all other modules wait for them, so they run concurrently, each in its own network. */
@Execution(ExecutionMode.CONCURRENT)
class MeshVertxIT {
    private static final Duration LIMIT = Duration.ofSeconds(40);
    private static final AtomicInteger NETWORKS = new AtomicInteger(57);
    private static final Map<String, List<String>> HOSTS = new HashMap<>();

    @TempDir
    private static Path shared = Path.of("");

    @TempDir
    private Path folder = Path.of("");

    private final String network = "127.0." + NETWORKS.getAndIncrement() + ".";
    private final List<String> addresses = List.of(network + 2, network + 3, network + 4);
    private final List<Vertx> members = new ArrayList<>();
    private final List<Process> processes = new ArrayList<>();

    @BeforeAll
    static void lookUpAnew() {
        DnsCaching.anew();
        System.setProperty(HostsFileResolverProvider.PROPERTY, shared.resolve("hosts").toString());
    }

    @AfterAll
    static void lookUpAsBefore() {
        System.clearProperty(HostsFileResolverProvider.PROPERTY);
    }

    @AfterEach
    void end() throws Exception {
        for (var process : processes) {
            process.destroyForcibly().waitFor();
        }
        for (var member : members) {
            member.close().await();
        }
    }

    @Test
    void membersBehindANameFindEachOther() throws Exception {
        hosts("research-mesh.demo.svc", addresses);

        join(new ClusterConfig.Seeds.Service("research-mesh.demo.svc"), null, 3);

        eventually(() -> everyoneHearsEveryone(3));
    }

    @Test
    @Tag("fault")
    void membersWithIpv6AddressesFindEachOther() throws Exception {
        var own = NetworkInterface.networkInterfaces()
                .flatMap(NetworkInterface::inetAddresses)
                .filter(address -> address instanceof Inet6Address && !address.isLinkLocalAddress())
                .map(address -> address.getHostAddress().replaceFirst("%.*", ""))
                .limit(2)
                .toList();
        assumeTrue(own.size() == 2, "this machine has no two IPv6 addresses");
        hosts("six-mesh.demo.svc", own);
        for (var address : own) {
            member("m" + members.size(), address, new ClusterConfig.Seeds.Service("six-mesh.demo.svc"), null);
        }
        eventually(() -> everyoneHearsEveryone(2));
    }

    @Test
    @Tag("fault")
    void membersThatStartedApartComeTogetherOnceTheNameIsKnown() throws Exception {
        hosts("late-mesh.demo.svc", List.of());
        join(new ClusterConfig.Seeds.Service("late-mesh.demo.svc"), null, 2);
        assertEquals(ErrorCode.UNAVAILABLE, refused(members.getFirst(), "m1").code());

        hosts("late-mesh.demo.svc", addresses.subList(0, 2));

        eventually(() -> everyoneHearsEveryone(2));
    }

    @Test
    @Tag("fault")
    void afterASplitEachSidePublishesToTheSubscribersOfBoth() throws Exception {
        hosts("split-mesh.demo.svc", List.of());
        join(new ClusterConfig.Seeds.Service("split-mesh.demo.svc"), null, 2);
        var heard = ConcurrentHashMap.<List<Object>>newKeySet();
        var buses = members.stream().map(Vertx::eventBus).toList();
        for (int from = 0; from < 2; from++) {
            // A local consumer fills the cache, and is not registered again after the split, which would refresh it.
            buses.get(from).localConsumer("from" + from, _ -> {}).completion().await();
            buses.get(from).publisher("from" + from).write("apart").await();
            buses.get(1 - from)
                    .consumer("from" + from, message -> heard.add(List.of(message.address(), message.body())))
                    .completion()
                    .await();
        }

        hosts("split-mesh.demo.svc", addresses.subList(0, 2));

        eventually(() -> {
            buses.get(0).publish("from0", "together");
            buses.get(1).publish("from1", "together");
            assertEquals(Set.of(List.of("from0", "together"), List.of("from1", "together")), heard);
        });
    }

    /** The addresses are so many that the frozen member keeps some of them, and none was used before. */
    @Test
    @Tag("thorough")
    void aSlowMemberStaysAndTheOthersReachEachOtherMeanwhile() throws Exception {
        var third = process("m2", addresses.get(2));
        join(new ClusterConfig.Seeds.Members(addresses), null, 2);
        eventually(() -> assertEquals("m2", ask(members.getFirst(), "m2", "hello").by()));
        eventually(() -> assertEquals("m2", ask(members.getLast(), "m2", "hello").by()));
        var names = IntStream.range(0, 20).mapToObj(n -> "unused" + n).toList();
        for (var name : names) {
            EchoMember.serve(members.getLast(), name).await();
        }
        // Longer than a member takes to copy the registrations.
        Awaitility.await().during(Duration.ofSeconds(11)).until(() -> size() == 3);

        signal("STOP", third);
        for (var name : names) {
            assertEquals(name, ask(members.getFirst(), name, "hello").by());
        }
        assertEquals(ErrorCode.INDETERMINATE, refused(members.getFirst(), "m2").code());
        Awaitility.await().during(Duration.ofSeconds(6)).until(() -> size() == 3);
        signal("CONT", third);

        eventually(() -> assertEquals("m2", ask(members.getFirst(), "m2", "hello").by()));
    }

    @Test
    @Tag("fault")
    void requestsSpreadToANewReplicaAndLeaveAFrozenOne() throws Exception {
        join(new ClusterConfig.Seeds.Members(addresses), null, 1);
        var bus = new Bus(members.getFirst());
        var channel = EchoMember.channel("m2");
        bus.serve(channel, (ask, _) -> Future.succeededFuture(new EchoMember.Told("m0", ask.text()))).await();
        Function<Duration, Set<String>> answering = deadline -> Set.copyOf(Future.all(IntStream.range(0, 4)
                .mapToObj(_ -> bus.requestAny(channel, new EchoMember.Ask("hello"), TraceContext.root(), deadline)
                        .map(EchoMember.Told::by))
                .toList()).await().list());
        assertEquals(Set.of("m0"), answering.apply(LIMIT));
        var other = process("m2", addresses.get(2));
        eventually(() -> assertEquals(Set.of("m0", "m2"), answering.apply(LIMIT)));

        signal("STOP", other);
        assertEquals(Set.of("m0"), answering.apply(Duration.ofSeconds(20)));
        signal("CONT", other);
        eventually(() -> assertEquals(Set.of("m0", "m2"), answering.apply(LIMIT)));
    }

    /** The first member still admits others, for which it has a thread of its own, but runs no ordinary operation. */
    @Test
    @Tag("thorough")
    void aMemberJoinsAlthoughAnotherIsTooBusyToAnswerInTime() throws Exception {
        var seeds = new ClusterConfig.Seeds.Members(addresses);
        join(seeds, null, 1);
        var first = ((CachingCluster) ((VertxInternal) members.getFirst()).clusterManager()).getHazelcastInstance();
        var operations = ((HazelcastInstanceProxy) first).getOriginal().node.nodeEngine.getOperationService();
        var free = new CountDownLatch(1);
        for (int i = 0; i < operations.getGenericThreadCount(); i++) {
            operations.execute(new Operation() {
                @Override
                public void run() throws InterruptedException {
                    free.await();
                }
            });
        }

        var second = joining(addresses.get(1), seeds, null);
        try {
            eventually(() -> assertEquals(2, size()));
            Awaitility.await().during(MemberConfig.CALL_TIMEOUT.plusSeconds(4)).until(() -> !second.isComplete());
        } finally {
            free.countDown();
        }

        members.add(second.await());
        EchoMember.serve(members.getLast(), "m1").await();
        eventually(() -> everyoneHearsEveryone(2));
    }

    @Test
    @Tag("thorough")
    void aFrozenMemberIsOutAndComesBack() throws Exception {
        join(new ClusterConfig.Seeds.Members(addresses), null, 2);
        var third = process("m2", addresses.get(2));
        eventually(() -> assertEquals("m2", ask(members.getFirst(), "m2", "hello").by()));

        signal("STOP", third);
        var registered = Future.all(
                IntStream.range(0, 20).mapToObj(n -> EchoMember.serve(members.getLast(), "late" + n)).toList());
        Awaitility.await("the removal of the frozen member")
                .atMost(MemberConfig.HEARTBEAT_TIMEOUT.multipliedBy(2))
                .until(() -> refused(members.getFirst(), "m2").code().equals(ErrorCode.UNAVAILABLE));
        registered.mapEmpty().await();
        signal("CONT", third);

        eventually(() -> assertEquals("m2", ask(members.getFirst(), "m2", "hello").by()));
    }

    /** The wait is shorter than {@link MemberConfig#HEARTBEAT_TIMEOUT}, so it is the closed connections that remove the member. */
    @Test
    @Tag("fault")
    void requestsToAKilledMemberFailFast() throws Exception {
        join(new ClusterConfig.Seeds.Members(addresses), null, 2);
        var third = process("m2", addresses.get(2));
        eventually(() -> assertEquals("m2", ask(members.getFirst(), "m2", "hello").by()));

        third.destroyForcibly().waitFor();

        eventually(() -> assertEquals(ErrorCode.UNAVAILABLE, refused(members.getFirst(), "m2").code()));
        assertEquals(ErrorCode.UNAVAILABLE, refused(members.getFirst(), "m2").code(), "refused before the deadline");
        everyoneHearsEveryone(2);
    }

    @Test
    @Tag("fault")
    void theBusIsMutualTlsWhenCertificatesAreGiven() throws Exception {
        var ca = TestCertificates.authority("mesh");
        var seeds = new ClusterConfig.Seeds.Members(addresses);
        join(seeds, ca.folder(folder.resolve("good"), "m"), 2);
        eventually(() -> everyoneHearsEveryone(2));

        var foreign = TestCertificates.authority("foreign").folder(folder.resolve("foreign"), "m");
        var stranger = member("m2", addresses.get(2), seeds, foreign);

        eventually(() -> assertEquals(3, size()));
        assertEquals(ErrorCode.INDETERMINATE, refused(stranger, "m0").code());
        assertEquals(ErrorCode.INDETERMINATE, refused(members.getFirst(), "m2").code());
        everyoneHearsEveryone(2);
    }

    @Test
    @Tag("fault")
    void aMemberShowsTheCertificateThatItHasNow() throws Exception {
        var ca = TestCertificates.authority("mesh");
        var seeds = new ClusterConfig.Seeds.Members(addresses);
        var certificates = ca.folder(folder.resolve("m"), "m", Instant.now().minus(Duration.ofDays(1)));
        join(seeds, certificates, 2);

        assertEquals(ErrorCode.INDETERMINATE, refused(members.getFirst(), "m1").code());
        ca.folder(certificates, "m");
        eventually(() -> everyoneHearsEveryone(2));
    }

    @Test
    @Tag("fault")
    void theBusWaitsForTheHandshakeOfASlowMember() throws Exception {
        join(new ClusterConfig.Seeds.Members(addresses),
                TestCertificates.authority("mesh").folder(folder.resolve("m"), "m"), 1);
        try (var slow = new Socket(addresses.getFirst(), ClusterConfig.BUS_PORT)) {
            // By default, Vert.x closes the connection after 10 s.
            slow.setSoTimeout(13_000);
            assertThrows(SocketTimeoutException.class, () -> slow.getInputStream().read());
        }
    }

    /** How many members the first one of this test sees. */
    private int size() {
        return ((VertxInternal) members.getFirst()).clusterManager().getNodes().size();
    }

    private void join(ClusterConfig.Seeds seeds, @Nullable Path certificates, int count) throws Exception {
        var joining = new ArrayList<Future<Vertx>>();
        for (int i = 0; i < count; i++) {
            joining.add(joining(addresses.get(i), seeds, certificates));
        }
        for (int i = 0; i < count; i++) {
            var vertx = joining.get(i).await();
            members.add(vertx);
            EchoMember.serve(vertx, "m" + i).await();
        }
    }

    private Vertx member(String name, String address, ClusterConfig.Seeds seeds, @Nullable Path certificates)
            throws Exception {
        var vertx = joining(address, seeds, certificates).await();
        members.add(vertx);
        EchoMember.serve(vertx, name).await();
        return vertx;
    }

    private static Future<Vertx> joining(String address, ClusterConfig.Seeds seeds, @Nullable Path certificates) {
        return MeshVertx.clustered(new ClusterConfig("demo/research", address, seeds, 15_701, 5_701,
                certificates == null ? Certificates.NONE : Certificates.in(certificates)))
                .map(MeshVertx::vertx);
    }

    private Process process(String name, String address) throws Exception {
        var command = new ArrayList<String>();
        command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
        command.addAll(ManagementFactory.getRuntimeMXBean().getInputArguments());
        command.addAll(List.of("-cp", System.getProperty("java.class.path"),
                EchoMember.class.getName()));
        var builder = new ProcessBuilder(command).redirectErrorStream(true)
                .redirectOutput(folder.resolve(name + ".log").toFile());
        builder.environment()
                .putAll(Map.of("ECHO_NAME", name, ClusterConfig.MESH, "demo/research",
                        ClusterConfig.ADDRESS, address, ClusterConfig.MEMBERS, String.join(",", addresses)));
        var process = builder.start();
        processes.add(process);
        return process;
    }

    private static void signal(String name, Process process) throws Exception {
        assertEquals(0, new ProcessBuilder("kill", "-" + name, String.valueOf(process.pid())).start().waitFor());
    }

    private static synchronized void hosts(String name, List<String> addresses) throws Exception {
        HOSTS.put(name, addresses);
        var next = shared.resolve("next");
        Files.writeString(next, HOSTS.entrySet()
                .stream()
                .flatMap(host -> host.getValue().stream().map(address -> address + " " + host.getKey() + "\n"))
                .collect(Collectors.joining()));
        Files.move(next, shared.resolve("hosts"), StandardCopyOption.ATOMIC_MOVE);
    }

    private void everyoneHearsEveryone(int count) throws Exception {
        for (int from = 0; from < count; from++) {
            for (int to = 0; to < count; to++) {
                assertEquals(new EchoMember.Told("m" + to, "from " + from),
                        ask(members.get(from), "m" + to, "from " + from));
            }
        }
    }

    private static EchoMember.Told ask(Vertx from, String name, String text) throws Exception {
        return new Bus(from).request(EchoMember.channel(name), new EchoMember.Ask(text), TraceContext.root()).await();
    }

    private static SwarmException refused(Vertx from, String name) {
        return assertThrows(SwarmException.class, () -> ask(from, name, "hello"));
    }

    private static void eventually(org.awaitility.core.ThrowingRunnable assertion) {
        Awaitility.await().atMost(LIMIT).ignoreExceptionsInstanceOf(SwarmException.class).untilAsserted(assertion);
    }
}
