package io.claudeflow.swarm.memory;

import io.claudeflow.swarm.memory.adapter.hazelcast.HazelcastStore;
import io.claudeflow.swarm.memory.adapter.hazelcast.member.Main;
import io.claudeflow.swarm.memory.port.OpenStore;
import io.claudeflow.swarm.mesh.environment.MeshVariables;
import io.claudeflow.swarm.mesh.memory.MemoryBackend;
import io.claudeflow.swarm.mesh.memory.MemoryVariables;
import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.management.ManagementFactory;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.awaitility.Awaitility;
import org.jspecify.annotations.Nullable;

/** A real Hazelcast member of the shared memory, as a process. */
public final class HazelcastProcess extends ServerProcess {
    private static @Nullable Path cache;

    private final URI ready;

    private HazelcastProcess(String host, int port, int monitoring, List<String> command) {
        super(host, port, command);
        ready = URI.create("http://" + host + ":" + monitoring + "/readyz");
    }

    /** Starts a cluster with a single member. */
    public static HazelcastProcess start(Path folder, long room) {
        return start(folder, room, List.of("127.0.0.1")).getFirst();
    }

    /**
     * Starts a member on each of these loopback addresses, with a limit in bytes; returns when all are ready.
     *
     * @param options of their JVMs
     */
    public static List<HazelcastProcess> start(Path folder, long room, List<String> hosts, String... options) {
        return start(folder, room, hosts, hosts, options);
    }

    /** @param names the host names by which they find each other */
    public static List<HazelcastProcess> start(Path folder, long room, List<String> hosts, List<String> names,
            String... options) {
        var cached = Stream.concat(Stream.of("-XX:AOTCache=" + cache()), Stream.of(options));
        return launch(folder, room, hosts, names, cached.toArray(String[]::new));
    }

    /** The classes of a member, written down once by one that runs for a moment. A test starts up to fifteen, and this halves each start. */
    private static synchronized Path cache() {
        var made = cache;
        if (made == null) {
            try {
                var folder = Files.createTempDirectory(Path.of(System.getProperty("basedir"), "target"), "member");
                var alone = List.of("127.0.0.1");
                made = folder.resolve("member.aot");
                launch(folder, 1 << 20, alone, alone, "-XX:AOTCacheOutput=" + made, "-XX:-AOTRecordTraining").getFirst()
                        .end();
                made.toFile().deleteOnExit();
                cache = made;
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }
        return made;
    }

    private static List<HazelcastProcess> launch(Path folder, long room, List<String> hosts, List<String> names,
            String... options) {
        int port = freePort();
        int monitoring = freePort();
        var members = names.stream().map(name -> name + ":" + port).collect(Collectors.joining(","));
        var started = hosts.stream()
                .map(host -> new HazelcastProcess(host, port, monitoring,
                        command(folder, host, monitoring, members, room, options)))
                .toList();
        try {
            started.forEach(HazelcastProcess::awaitReady);
            return started;
        } catch (RuntimeException e) {
            started.forEach(ServerProcess::close);
            throw e;
        }
    }

    /** A gateway's store, connected to these members. */
    public static OpenStore<HazelcastStore> store(List<HazelcastProcess> members) {
        var addresses = members.stream().map(ServerProcess::address).collect(Collectors.joining(","));
        var config = Fixtures.storeConfig(MemoryBackend.HAZELCAST, addresses, PASSWORD, Duration.ofSeconds(5));
        return new OpenStore<>((vertx, context) -> new HazelcastStore(vertx, context, config, InstantSource.system()));
    }

    /** Waits until it has joined the others and all backups are complete. */
    public void awaitReady() {
        await(answer -> answer.statusCode() == 200);
    }

    /** Waits until it has started but is not ready. */
    public void awaitUnready() {
        await(answer -> answer.statusCode() != 200 && !answer.body().contains("starting"));
    }

    private void await(Predicate<HttpResponse<String>> condition) {
        try (var client = HttpClient.newHttpClient()) {
            var question = HttpRequest.newBuilder(ready).timeout(Duration.ofSeconds(2)).build();
            Awaitility.await(ready.toString())
                    .atMost(Duration.ofMinutes(2))
                    .ignoreExceptionsInstanceOf(IOException.class)
                    .until(() -> client.send(question, BodyHandlers.ofString()), condition::test);
        }
    }

    /** @param members {@code host:port} of all, separated by commas */
    private static List<String> command(Path folder, String host, int monitoring, String members,
            long room, String... options) {
        try {
            Files.writeString(folder.resolve(MemoryVariables.PASSWORD), PASSWORD);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        var command = new ArrayList<>(List.of("/usr/bin/env", MeshVariables.POD_IP + "=" + host,
                MeshVariables.MONITORING_PORT + "=" + monitoring, MemoryBackend.HAZELCAST.variable() + "=" + members,
                MemoryVariables.ROOM + "=" + room, MemoryVariables.CREDENTIALS + "=" + folder,
                Path.of(System.getProperty("java.home"), "bin", "java").toString()));
        command.addAll(ManagementFactory.getRuntimeMXBean().getInputArguments());
        command.addAll(List.of(options));
        // A cache holds classes from jars alone, and a member needs none of the tests'.
        var classes = Stream.of(System.getProperty("java.class.path").split(File.pathSeparator))
                .filter(path -> !path.endsWith("test-classes"));
        command.addAll(List.of("-cp", classes.collect(Collectors.joining(File.pathSeparator)), Main.class.getName()));
        return command;
    }
}
