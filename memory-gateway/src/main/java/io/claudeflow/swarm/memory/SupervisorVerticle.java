package io.claudeflow.swarm.memory;

import io.claudeflow.swarm.kit.app.ServiceVerticle;
import io.claudeflow.swarm.kit.app.StartupSteps;
import io.claudeflow.swarm.kit.bus.Bus;
import io.claudeflow.swarm.kit.config.Environment;
import io.claudeflow.swarm.kit.metrics.Metrics;
import io.claudeflow.swarm.kit.monitoring.MonitoringServer;
import io.claudeflow.swarm.memory.adapter.bus.BusLeadership;
import io.claudeflow.swarm.memory.adapter.redis.RedisSupervision;
import io.claudeflow.swarm.mesh.hivemind.HivemindLeader;
import java.util.List;

/** The composition root of the supervisor that runs next to each Redis copy. */
final class SupervisorVerticle extends ServiceVerticle {
    SupervisorVerticle(Environment environment) {
        super("memory-supervisor", environment);
    }

    @Override
    protected void wire(Environment environment, StartupSteps steps) {
        var config = MemoryConfig.supervisor(environment);
        var hivemind = new HivemindLeader(new Bus(vertx), config.clusterUid());
        var ledger = new BusLeadership(hivemind);
        var supervision = new RedisSupervision(vertx, config, ledger);
        var monitoring = new MonitoringServer(vertx, config.address(), config.monitoringPort(), this::health,
                new Metrics(List.of()));
        steps.server("monitoring", monitoring::listen)
                .consumer("ledger", hivemind::start)
                .step("copy", supervision::start, _ -> supervision.stop(), supervision::ready);
    }
}
