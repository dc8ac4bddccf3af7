package io.claudeflow.swarm.kit.app;

import io.claudeflow.swarm.kit.config.Environment;
import io.claudeflow.swarm.kit.config.Settings;
import io.claudeflow.swarm.kit.error.ErrorCode;
import io.claudeflow.swarm.kit.error.SwarmException;
import io.vertx.core.Future;

/** A service with one step. The variable {@code TINY_END} determines how it ends. */
public final class TinyMain extends ServiceVerticle {
    private TinyMain() {
        super("tiny", Environment.of(System.getenv()));
    }

    public static void main(String[] args) {
        System.exit(ServiceRunner.run(new TinyMain()));
    }

    @Override
    protected void wire(Environment environment, StartupSteps steps) {
        var settings = Settings.of(environment.variables(), "TINY_");
        var end = settings.text("TINY_END");
        settings.number("TINY_SIZE", 1, 1, 9);
        settings.check();
        steps.step("work", () -> switch (end) {
            case "refuse" -> Future.failedFuture(new SwarmException(ErrorCode.UNAVAILABLE, "the disk is full"));
            case "hang" -> Future.future(_ -> System.out.println("hanging"));
            default -> Future.succeededFuture();
        }, _ -> {
            System.out.println("stopped");
            return Future.succeededFuture();
        });
        switch (end) {
            case "done" -> complete();
            case "lost" -> fail(new SwarmException(ErrorCode.UNAVAILABLE, "the ledger is gone"));
            default -> {
            }
        }
    }
}
