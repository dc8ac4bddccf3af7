package io.claudeflow.swarm.memory.adapter.hazelcast.member;

import io.claudeflow.swarm.kit.app.ServiceVerticle;
import io.claudeflow.swarm.kit.app.StartupSteps;
import io.claudeflow.swarm.kit.config.Environment;
import io.claudeflow.swarm.kit.metrics.Metrics;
import io.claudeflow.swarm.kit.monitoring.MonitoringServer;
import java.util.List;

/** The composition root of a member. It is ready when all entries have their backups, so that a rollout never removes the last copy. */
public final class MemberVerticle extends ServiceVerticle {
    public MemberVerticle(Environment environment) {
        super("memory-member", environment);
    }

    @Override
    protected void wire(Environment environment, StartupSteps steps) {
        var config = MemberConfig.from(environment);
        var member = new Member(vertx, config, this::fail);
        var monitoring = new MonitoringServer(vertx, config.host(), config.monitoringPort(), this::health,
                new Metrics(List.of()));
        steps.server("monitoring", monitoring::listen)
                .step("member", member::start, member::stop, member::safe);
    }
}
