package io.claudeflow.swarm.e2e;

import java.nio.file.Path;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Order(1)
@Tag("thorough")
class AutoscalingIT {
    @Test
    void theGuidesSwarmGrowsToTwentyAndBackAndKeepsItsRunningTask(@TempDir Path folder) {
        try (var swarm = new LocalSwarm(new Place("embedded", "thread"), folder.resolve("data"))
                .up("examples/hivemind-cluster.yaml")) {
            var wave = new LoadWave(swarm::bash);
            wave.riseAndFall(20, "{policies: [{type: Pods, value: 9, periodSeconds: 3}]}");

            swarm.bash(
                    "kubectl delete pod -l component=autoscaler; kubectl scale swarmcluster research-swarm --replicas=6")
                    .ok();
            wave.await("swarm autoscale explain", "6 agents desired.*set by hand");
            wave.keepRunningSteps();
            wave.patch("{metrics: [{type: custom, name: age, target: 5m}]}");
            wave.await("kubectl get events", "AmbiguousTarget.*means 0.005; for minutes, write 300s");
            wave.patch("{metrics: []}");
            wave.patch("{manualHold: 1s,  prediction: {}, cost: {prices: {default: 3600}}}");
            wave.await("swarm autoscale explain", "3 agents desired, 3 ordered.*Forecast: .*Cost this month: [1-9]");

            wave.standIn();
            wave.measure();
            wave.await("kubectl top pods", "research-swarm-memory-0 +[0-9]+m +[1-9][0-9]*Mi");
            wave.await("kubectl top nodes", " [0-9]+m +[0-9]+% +[1-9][0-9]*Mi +[0-9]+%");
            swarm.bash(
                    "kubectl -n swarm-system set env deployment/swarm-operator OPERATOR_AUTOSCALER_IMAGE=claudeflow/missing:0")
                    .ok();
            wave.await("swarm status", "Degraded.*claudeflow/missing:0");

            wave.patch("{enabled: false}");
            wave.await(
                    "echo \"[$(kubectl get hpa,pods -l component=autoscaler -o name; kubectl get swc -o 'jsonpath={.items[0].status.autoscaling}')]\"",
                    "^\\[]");
        }
    }
}
