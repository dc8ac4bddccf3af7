package io.claudeflow.swarm.benchmarks.ledger;

import com.nimbusds.jose.JOSEException;
import io.claudeflow.swarm.kit.config.Environment;
import io.claudeflow.swarm.mesh.environment.MeshPorts;
import io.claudeflow.swarm.mesh.environment.MeshVariables;
import io.claudeflow.swarm.mesh.hivemind.HivemindVariables;
import io.vertx.core.net.SocketAddress;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * The folder of one run, with the names and files that all its JVMs use.
 *
 * @param folder empty before the run
 */
public record Layout(Path folder) {
    static final int REPLICAS = 3;
    public static final String UID = "7c9e6679-7425-40de-944b-e07fc1f90ae7";
    public static final String ISSUER = "https://kubernetes.default.svc";
    public static final String AUDIENCE = "swarm";
    public static final String NAMESPACE = "bench";
    public static final String AGENT_ACCOUNT = "bench-agent";
    public static final String USER_ACCOUNT = "bench-user";
    private static final String NETWORK = "127.92.0.";
    private static final String REPLICA = "bench-hivemind-";
    private static final String MESH = "bench-mesh.bench.svc";

    static String agent(int number) {
        return "bench-noop-" + number;
    }

    static String podUid(String agent) {
        return "8f14e45f-ceea-467f-a0e6-" + agent;
    }

    static String address(int replica) {
        return NETWORK + (replica + 1);
    }

    static SocketAddress gateway(int replica) {
        return SocketAddress.inetSocketAddress(MeshPorts.GATEWAY, address(replica));
    }

    static List<SocketAddress> gateways() {
        return IntStream.range(0, REPLICAS).mapToObj(Layout::gateway).toList();
    }

    /** Writes all files that the JVMs of the run read. */
    void write(int agents) throws IOException, JOSEException {
        var keys = new Keys();
        Files.createDirectories(folder);
        Files.writeString(hosts(),
                IntStream.range(0, REPLICAS)
                        .mapToObj(n -> address(n) + " " + REPLICA + n + "." + MESH + "\n")
                        .collect(Collectors.joining()));
        Files.writeString(jwks(), keys.jwks());
        Files.writeString(folder.resolve("user"), keys.ofUser());
        Files.writeString(folder.resolve("agents"), String.valueOf(agents));
        for (int n = 0; n < agents; n++) {
            Files.writeString(folder.resolve(agent(n)), keys.ofAgent(agent(n)));
        }
        var group = Files.createDirectories(folder.resolve("group"));
        Files.writeString(group.resolve(HivemindVariables.GROUP_ID), UID);
        Files.writeString(group.resolve(HivemindVariables.EPOCH), "1");
        Files.writeString(group.resolve(HivemindVariables.STATE), "Founding");
        Files.writeString(group.resolve(HivemindVariables.FOUNDERS),
                IntStream.range(0, REPLICAS).mapToObj(String::valueOf).collect(Collectors.joining(",")));
        Files.writeString(Files.createDirectories(folder.resolve("secret")).resolve("token"), "peers-of-the-bench");
    }

    Path hosts() {
        return folder.resolve("hosts");
    }

    Path jwks() {
        return folder.resolve("jwks");
    }

    /** The number of agents. */
    int agents() throws IOException {
        return Integer.parseInt(Files.readString(folder.resolve("agents")));
    }

    String userToken() throws IOException {
        return Files.readString(folder.resolve("user"));
    }

    String agentToken(String agent) throws IOException {
        return Files.readString(folder.resolve(agent));
    }

    /** The file for a process's flight recording; empty: it writes none. */
    String recording(String process, boolean profile) {
        return profile ? folder.resolve(process + ".jfr").toString() : "";
    }

    Path volume(int replica) {
        return folder.resolve("data-" + replica);
    }

    Environment replica(int ordinal) {
        return new Environment(Map.of(MeshVariables.POD_NAME, REPLICA + ordinal, MeshVariables.POD_IP,
                address(ordinal), MeshVariables.CLUSTER, "bench", MeshVariables.CLUSTER_UID, UID,
                MeshVariables.MESH_SERVICE, MESH, HivemindVariables.DATA, "/data-" + ordinal, HivemindVariables.GROUP,
                "/group", HivemindVariables.PEER_SECRET, "/secret"), folder);
    }
}
