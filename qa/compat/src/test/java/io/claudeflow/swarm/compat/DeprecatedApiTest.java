package io.claudeflow.swarm.compat;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.fasterxml.jackson.core.JsonProcessingException;
import io.claudeflow.swarm.api.v1alpha1.cluster.AutoscalingSpec;
import io.claudeflow.swarm.api.v1alpha1.cluster.CostSpec;
import io.claudeflow.swarm.api.v1alpha1.cluster.HiveMindSpec;
import io.claudeflow.swarm.api.v1alpha1.cluster.NeuralSpec;
import io.claudeflow.swarm.api.v1alpha1.cluster.PredictionSpec;
import io.claudeflow.swarm.api.v1alpha1.cluster.SwarmClusterStatus;
import io.claudeflow.swarm.kit.tls.Certificates;
import io.claudeflow.swarm.mesh.environment.MeshPorts;
import io.claudeflow.swarm.mesh.hivemind.CheckpointInfo;
import io.claudeflow.swarm.mesh.hivemind.ChosenStrategy;
import io.claudeflow.swarm.mesh.hivemind.Matching;
import io.claudeflow.swarm.mesh.hivemind.Resume;
import io.claudeflow.swarm.mesh.hivemind.Retries;
import io.claudeflow.swarm.mesh.hivemind.Saved;
import io.claudeflow.swarm.mesh.hivemind.StepPlace;
import io.claudeflow.swarm.mesh.hivemind.Strategy;
import io.claudeflow.swarm.mesh.hivemind.TaskOrigin;
import io.claudeflow.swarm.mesh.hivemind.TaskPhase;
import io.claudeflow.swarm.mesh.hivemind.TaskSpec;
import io.claudeflow.swarm.mesh.hivemind.TaskState;
import io.claudeflow.swarm.mesh.hivemind.Timeouts;
import io.claudeflow.swarm.mesh.hivemind.Workflow;
import io.claudeflow.swarm.mesh.memory.MemoryBackend;
import io.claudeflow.swarm.mesh.memory.MemoryVariables;
import io.claudeflow.swarm.mesh.task.TasksClientConfig;
import io.vertx.core.net.SocketAddress;
import java.math.BigDecimal;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Deprecated members give the same results as their replacements. */
@SuppressWarnings("deprecation")
class DeprecatedApiTest {
    @Test
    void aTaskSpecWithoutAStrategyIsParallel() {
        assertEquals(TaskSpec.builder().script("true").priority(70).strategy(Strategy.PARALLEL).build(),
                new TaskSpec("shell", "true", Map.of(), Map.of(), 70, Matching.ANY, Timeouts.DEFAULT, Retries.DEFAULT,
                        Resume.NEVER, StepPlace.AGENT, Workflow.NONE));
    }

    @Test
    void doorsAreTheEndpoints() {
        var endpoints = List.of(SocketAddress.inetSocketAddress(7443, "localhost"));
        assertEquals(endpoints, TasksClientConfig.of(endpoints, () -> "token", Certificates.NONE).doors());
    }

    @Test
    void savedIsKeptByATaskState() {
        var saved = new Saved(1, 2L, Instant.EPOCH, Duration.ofSeconds(3));
        var chosen = new ChosenStrategy(Strategy.SEQUENTIAL, "one agent");

        var state = new TaskState("t", TaskOrigin.CLIENT, "ns", "n", 1, 2, TaskPhase.RUNNING, 1, List.of(), null, null,
                Instant.EPOCH, null, null, null, null, false, null, null, saved, List.of(), List.of(), List.of())
                .with(chosen);

        assertEquals(new CheckpointInfo(1, 2L, Instant.EPOCH, Duration.ofSeconds(3)), state.saved());
        assertEquals(saved, Saved.of(state.saved()));
        assertEquals(chosen, state.chosen());
    }

    @Test
    void portsAndVariablesAreThoseOfTheBackends() {
        assertEquals(Stream.of(MemoryBackend.REDIS, MemoryBackend.ETCD, MemoryBackend.HAZELCAST)
                .map(backend -> backend.variable() + backend.port())
                .toList(),
                List.of(MemoryVariables.REDIS + MeshPorts.REDIS, MemoryVariables.ETCD + MeshPorts.ETCD,
                        MemoryVariables.HAZELCAST + MeshPorts.HAZELCAST_MEMORY));
    }

    @Test
    void shorterConstructorsEqualManifestsWithoutTheNewFields() throws JsonProcessingException {
        assertRead("{minAgents: 1, maxAgents: 2, prediction: {model: m}, cost: {spot: {share: 1}, monthlyBudget: 10}}",
                new AutoscalingSpec(null, 1, 2, null, Map.of(), List.of(), new PredictionSpec("m", null, null), null,
                        new CostSpec(new CostSpec.SpotSpec(BigDecimal.ONE, null), BigDecimal.TEN)));
        assertRead("{trainingEnabled: true, models: [{name: m, type: t, path: p}]}",
                new NeuralSpec(null, null, true, List.of(new NeuralSpec.ModelSpec("m", "t", "p")), null));
        assertRead("{replicas: 5, retainVolumes: true}", new HiveMindSpec(null, 5, null, null, null, null, true));
        assertRead("{replicas: 2, endpoints: {a: b}}",
                new SwarmClusterStatus(null, null, 2, null, null, null, Map.of("a", "b"), List.of()));
    }

    private static void assertRead(String yaml, Record constructed) throws JsonProcessingException {
        assertEquals(PublicApi.YAML.readValue(yaml, constructed.getClass()), constructed);
    }
}
