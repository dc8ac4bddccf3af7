package io.claudeflow.swarm.localswarm.up;

import io.claudeflow.swarm.client.caller.Caller;
import io.claudeflow.swarm.client.caller.ExitCode;
import io.claudeflow.swarm.client.selection.DataDirectory;
import io.claudeflow.swarm.client.yaml.ManifestReader;
import io.claudeflow.swarm.kit.bus.Bus;
import io.claudeflow.swarm.kit.cluster.ClusterConfig;
import io.claudeflow.swarm.kit.cluster.ClusterConfig.Seeds;
import io.claudeflow.swarm.kit.cluster.MeshVertx;
import io.claudeflow.swarm.kit.tls.Certificates;
import io.claudeflow.swarm.kit.trace.TraceContext;
import io.claudeflow.swarm.local.LocalClusterConfig.ApiServerKind;
import io.claudeflow.swarm.local.kubelet.Isolation;
import io.claudeflow.swarm.mesh.hivemind.HivemindChannels;
import io.claudeflow.swarm.mesh.hivemind.HivemindCommand;
import io.claudeflow.swarm.mesh.hivemind.HivemindReply;
import io.vertx.core.Future;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.IntSupplier;

/**
 * Runs a swarm with every service, so that the JVM loads their classes for the launcher's AOT cache. It also starts a bus of two members,
 * which only pods in processes of their own need.
 */
public record TrainingSwarm(Caller caller, DataDirectory data, StartupView view) {
    private static final Duration READY = Duration.ofMinutes(3);
    private static final List<String> MEMBERS = List.of("127.0.0.1", "127.0.0.2");
    private static final Duration MESH = Duration.ofSeconds(20);
    private static final String SWARM = """
            apiVersion: swarm.claudeflow.io/v1alpha1
            kind: SwarmCluster
            metadata: {name: training}
            spec: {topology: hierarchical, replicas: 2, hiveMind: {replicas: 3}, memory: {replication: 3, persistence: true}, neural: {}, autoscaling: {minAgents: 2},
              agentTemplate: {llm: {endpoint: "ENDPOINT", model: training, prices: {training: {input: 1, output: 4, currency: USD}}}}}
            """;

    /**
     * Blocks until the swarm has run and stopped, and returns the worst exit code.
     *
     * @param user runs commands on the swarm and returns their exit code
     */
    public int live(IntSupplier user) throws IOException, InterruptedException {
        mesh();
        try (var provider = new TrainingProvider()) {
            var manifest = SWARM.replace("ENDPOINT", provider.endpoint());
            int exit = start(manifest, user);
            // The second start reads what the first one has stored, as most starts do.
            return Math.max(exit, start(manifest, () -> ExitCode.OK));
        }
    }

    private int start(String manifest, IntSupplier user) throws InterruptedException {
        long begin = System.nanoTime();
        var request = new UpRequest(List.of(), data, Isolation.THREAD, ApiServerKind.EMBEDDED, READY, false);
        try (var serving = LocalSwarmServer.start(caller, request)) {
            int exit = new SwarmStartup(caller, view, serving.api(), begin).run(
                    ManifestReader.parse("training", manifest),
                    serving.terms(), READY, "");
            return Math.max(exit, user.getAsInt());
        }
    }

    /** Sends one request between two members. If this fails, pods only start more slowly. */
    private static void mesh() throws InterruptedException {
        var seeds = new Seeds.Members(MEMBERS);
        var channel = HivemindChannels.replica(0);
        var request = new HivemindCommand.Request("training", 1L, new HivemindCommand.ReadPresence());
        Future<HivemindReply> answer = Future.succeededFuture(new HivemindReply.Committed(1));
        var members = MEMBERS.stream()
                .map(address -> MeshVertx.clustered(new ClusterConfig("training/training", address, seeds,
                        ClusterConfig.BUS_PORT, ClusterConfig.MEMBER_PORT, Certificates.NONE)).map(MeshVertx::vertx))
                .toList();
        var spoken = Future.join(members)
                .compose(all -> new Bus(all.resultAt(0)).serve(channel, (_, _) -> answer)
                        .compose(_ -> new Bus(all.resultAt(1)).request(channel, request, TraceContext.unsampled())));
        var closed = spoken.eventually(() -> Future.join(members.stream()
                .filter(Future::succeeded)
                .map(member -> member.result().close())
                .toList()));
        var done = new CountDownLatch(1);
        closed.onComplete(_ -> done.countDown());
        var _ = done.await(MESH.toSeconds(), TimeUnit.SECONDS);
    }
}
