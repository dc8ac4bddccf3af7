package io.claudeflow.swarm.e2e;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.file.Path;
import java.time.Duration;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What an administrator does to the neural service. */
@Tag("thorough")
class NeuralServiceIT {
    @Test
    void aPushedModelOutlivesARestartAWrongImageAndBeingTurnedOff(@TempDir Path folder) {
        try (var swarm = new LocalSwarm(new Place("embedded", "thread"), folder.resolve("data"))
                .up("examples/minimal-cluster.yaml")) {
            patch(swarm, "{neural: {enabled: true}}");
            awaitOutput(swarm, "swarm model list", "prediction-v1");
            swarm.bash(
                    "swarm model push mine neural-service/src/main/resources/io/claudeflow/swarm/neural/adapter/download/pattern-v1.onnx")
                    .ok();
            var infer = "echo \"[$(seq -s , 48)]\" | swarm model infer mine -";
            var answer = swarm.bash(infer).ok().out();
            assertTrue(answer.contains("\"shape\":[1,12]"), answer);

            swarm.bash("kubectl delete pod -l component=neural").ok();
            awaitOutput(swarm, infer, answer);

            var image = "kubectl -n swarm-system set env deployment/swarm-operator OPERATOR_NEURAL_IMAGE";
            swarm.bash(image + "=claudeflow/missing:0").ok();
            awaitOutput(swarm,
                    "kubectl get swarmclusters -o 'jsonpath={.items[0].status.conditions[?(@.type==\"NeuralReady\")].message}'",
                    "claudeflow/missing:0");
            assertEquals("runs", swarm.bash("swarm task submit --wait -- echo runs").ok().out().strip());
            swarm.bash(image + "-").ok();
            awaitOutput(swarm, infer, answer);

            patch(swarm, "{neural: {enabled: false}}");
            awaitOutput(swarm, "echo \"[$(kubectl get pods -l component=neural -o name)]\"", "[]");
            patch(swarm, "{neural: {enabled: true}}");
            awaitOutput(swarm, infer, answer);
        }
    }

    @Test
    void theSchedulerLearnsWhichAgentIsFasterAndAMissingGpuIsNamed(@TempDir Path folder) {
        try (var swarm = new LocalSwarm(new Place("embedded", "thread"), folder.resolve("data"))
                .up("examples/minimal-cluster.yaml")) {
            patch(swarm, "{replicas: 2, hiveMind: {syncInterval: 2s}, neural: {replicas: 2, trainingEnabled: true}}");
            awaitOutput(swarm, "swarm model rounds", "\n1 ");
            var script = "case $SWARM_AGENT in *-0) sleep 0.3;; esac";
            swarm.bash(
                    """
                            tasks=$(swarm endpoint)/v1/tasks token=$(swarm token)
                            for n in $(seq 60); do curl -fsS -H "Authorization: Bearer $token" "$tasks?wait=30s" -d '{"task": "%s"}'; done
                            """
                            .formatted(script))
                    .ok();
            awaitOutput(swarm, "printf %s '" + script
                    + "' | swarm task submit --wait -; kubectl get swarmtasks -o jsonpath='{range .items[*]}{.status.assignedAgents[0]} {.status.placedBy};{end}'",
                    "-1 task-costs version");
            var digests = "swarm model rounds | tail -n 2 | awk '{print $2}' | uniq -c";
            awaitOutput(swarm, digests, " 2 ");
            swarm.bash(
                    "set=$(kubectl get sts -l component=neural -o name); kubectl rollout restart $set && kubectl rollout status $set --timeout=50s")
                    .ok();
            awaitOutput(swarm, digests, " 2 ");

            patch(swarm, "{neural: {acceleration: gpu, replicas: 1}}");
            awaitOutput(swarm,
                    "kubectl get swarmclusters -o 'jsonpath={.items[0].status.conditions[?(@.type==\"NeuralReady\")].message}'",
                    "nvidia.com/gpu");
            swarm.bash("kubectl wait --for=condition=Ready swarmclusters --all").ok();
        }
    }

    private static void patch(LocalSwarm swarm, String spec) {
        swarm.bash("kubectl patch -f examples/minimal-cluster.yaml --type=merge -p 'spec: " + spec + "'").ok();
    }

    private static void awaitOutput(LocalSwarm swarm, String command, String expected) {
        Awaitility.await(command)
                .atMost(Duration.ofMinutes(2))
                .pollInterval(Duration.ofSeconds(1))
                .until(() -> swarm.bash(command), answer -> answer.out().contains(expected));
    }
}
