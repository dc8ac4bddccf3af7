package io.claudeflow.swarm.kit.app;

import io.vertx.core.Future;
import java.time.Duration;

/** A service whose life is that of its {@link StartupSteps}. */
public interface SteppedApplication extends Application {
    StartupSteps steps();

    @Override
    default Future<Void> start() {
        return steps().start();
    }

    @Override
    default Future<Void> stop(Duration deadline) {
        return steps().stop(deadline);
    }

    @Override
    default Future<Void> ended() {
        return steps().ended();
    }

    @Override
    default Health health() {
        return steps().health();
    }
}
