package io.claudeflow.swarm.memory;

import io.claudeflow.swarm.mesh.environment.MeshPorts;
import io.claudeflow.swarm.mesh.memory.MemoryBackend;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.awaitility.Awaitility;
import org.jspecify.annotations.Nullable;

/** A real etcd, from the PATH or next to the tests' kube-apiserver. Its data is in a folder. */
public final class EtcdProcess extends ServerProcess {
    /** The name of the lock for tests with several members, which all use the same addresses. */
    public static final String MEMBERS = "the members of an etcd";

    private static final List<String> HOSTS = List.of("127.47.0.1", "127.47.0.2", "127.47.0.3");

    private EtcdProcess(int port, List<String> command) {
        super(port, command);
    }

    private EtcdProcess(String host, List<String> command) {
        super(host, MemoryBackend.ETCD.port(), command);
    }

    /** {@code host:port} of each of three members. */
    public static List<String> members() {
        return HOSTS.stream().map(host -> host + ":" + MemoryBackend.ETCD.port()).toList();
    }

    /** One of three members; it listens at once, but serves only when another one is running. */
    public static EtcdProcess member(Path folder, int ordinal) {
        var host = HOSTS.get(ordinal);
        var clients = "http://" + host + ":" + MemoryBackend.ETCD.port();
        var peers = IntStream.range(0, HOSTS.size()).mapToObj(at -> "m" + at + "=" + peer(HOSTS.get(at)));
        return new EtcdProcess(host,
                List.of(program().orElseThrow().toString(), "--data-dir", folder + "/etcd-" + ordinal, "--name",
                        "m" + ordinal, "--listen-client-urls", clients, "--advertise-client-urls", clients,
                        "--listen-peer-urls", peer(host), "--initial-advertise-peer-urls", peer(host),
                        "--initial-cluster", peers.collect(Collectors.joining(","))));
    }

    private static String peer(String host) {
        return "http://" + host + ":" + MeshPorts.ETCD_PEER;
    }

    /** @param options additional options, for example {@code --quota-backend-bytes=8388608} */
    public static EtcdProcess start(Path folder, String... options) {
        return listening(folder, "127.0.0.1", options);
    }

    /** Listens on all addresses, by the same URL as in a pod. */
    static EtcdProcess startOnAllAddresses(Path folder) {
        return listening(folder, "0.0.0.0");
    }

    private static EtcdProcess listening(Path folder, String host, String... options) {
        int port = freePort();
        var command = new ArrayList<>(List.of(program().orElseThrow().toString(), "--data-dir", folder + "/etcd",
                "--listen-client-urls", "http://" + host + ":" + port, "--advertise-client-urls",
                "http://127.0.0.1:" + port, "--listen-peer-urls", "http://127.0.0.1:" + freePort()));
        command.addAll(List.of(options));
        return new EtcdProcess(port, command);
    }

    /** Waits until it serves requests; other members have to be running for that. */
    public void awaitReady() {
        var question = HttpRequest.newBuilder(URI.create("http://" + address() + "/health"))
                .timeout(Duration.ofSeconds(2))
                .build();
        try (var client = HttpClient.newHttpClient()) {
            Awaitility.await("a healthy etcd")
                    .atMost(Duration.ofSeconds(60))
                    .ignoreExceptionsInstanceOf(IOException.class)
                    .until(() -> client.send(question, BodyHandlers.discarding()).statusCode() == 200);
        }
    }

    /** Whether etcd is installed on this machine. */
    public static boolean installed() {
        return program().isPresent();
    }

    private static Optional<Path> program() {
        return onPath("etcd").or(() -> besideApiServer(System.getenv("KUBEBUILDER_ASSETS")));
    }

    private static Optional<Path> besideApiServer(@Nullable String folder) {
        return Optional.ofNullable(folder).map(assets -> Path.of(assets, "etcd")).filter(Files::isExecutable);
    }
}
