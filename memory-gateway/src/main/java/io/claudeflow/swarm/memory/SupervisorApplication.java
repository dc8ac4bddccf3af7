package io.claudeflow.swarm.memory;

import io.claudeflow.swarm.kit.app.StartupSteps;
import io.claudeflow.swarm.kit.app.SteppedApplication;
import io.claudeflow.swarm.kit.bus.Bus;
import io.claudeflow.swarm.kit.metrics.Metrics;
import io.claudeflow.swarm.kit.monitoring.MonitoringServer;
import io.claudeflow.swarm.memory.adapter.bus.BusLeadership;
import io.claudeflow.swarm.memory.adapter.redis.RedisSupervision;
import io.claudeflow.swarm.memory.adapter.redis.SupervisorConfig;
import io.claudeflow.swarm.mesh.hivemind.HivemindLeader;
import io.vertx.core.Vertx;
import java.util.List;

/** The composition root of the supervisor that runs next to each Redis copy. */
final class SupervisorApplication implements SteppedApplication {
    private final StartupSteps steps;

    SupervisorApplication(SupervisorConfig config, Vertx vertx) {
        var hivemind = new HivemindLeader(new Bus(vertx), config.clusterUid());
        var ledger = new BusLeadership(hivemind);
        var supervision = new RedisSupervision(vertx, config, ledger);
        var monitoring = new MonitoringServer(vertx, config.address(), config.monitoringPort(), this::health,
                new Metrics(List.of()));
        steps = StartupSteps.of(vertx, "memory-supervisor")
                .step("monitoring", monitoring::start, _ -> monitoring.stop())
                .step("ledger", hivemind::start, _ -> hivemind.stop())
                .step("copy", supervision::start, _ -> supervision.stop(), supervision::ready)
                .build();
    }

    @Override
    public StartupSteps steps() {
        return steps;
    }
}
