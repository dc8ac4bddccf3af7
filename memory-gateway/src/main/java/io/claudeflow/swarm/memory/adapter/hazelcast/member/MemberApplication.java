package io.claudeflow.swarm.memory.adapter.hazelcast.member;

import io.claudeflow.swarm.kit.app.Application;
import io.claudeflow.swarm.kit.app.StartupSteps;
import io.claudeflow.swarm.kit.app.SteppedApplication;
import io.claudeflow.swarm.kit.config.Environment;
import io.claudeflow.swarm.kit.metrics.Metrics;
import io.claudeflow.swarm.kit.monitoring.MonitoringServer;
import io.vertx.core.Vertx;
import java.util.List;

/** The composition root of a member. It is ready when all entries have their backups, so that a rollout never removes the last copy. */
public final class MemberApplication implements SteppedApplication {
    private final StartupSteps steps;

    /** Reads the configuration and wires the member, without starting it. */
    public static Application create(Environment environment, Vertx vertx) {
        return new MemberApplication(MemberConfig.from(environment), vertx);
    }

    private MemberApplication(MemberConfig config, Vertx vertx) {
        var member = new Member(vertx, config, this::lost);
        var monitoring = new MonitoringServer(vertx, config.host(), config.monitoringPort(), this::health,
                new Metrics(List.of()));
        steps = StartupSteps.of(vertx, "memory-member")
                .step("monitoring", monitoring::start, _ -> monitoring.stop())
                .step("member", member::start, member::stop, member::safe)
                .build();
    }

    private void lost(Throwable cause) {
        steps.fail(cause);
    }

    @Override
    public StartupSteps steps() {
        return steps;
    }
}
