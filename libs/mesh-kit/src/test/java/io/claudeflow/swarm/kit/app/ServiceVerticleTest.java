package io.claudeflow.swarm.kit.app;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.claudeflow.swarm.kit.config.ConfigException;
import io.claudeflow.swarm.kit.config.Environment;
import io.claudeflow.swarm.kit.config.Settings;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.vertx.junit5.VertxExtension;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

@ExtendWith(VertxExtension.class)
class ServiceVerticleTest {
    private static final Duration LONG = Duration.ofSeconds(60);

    private final List<String> calls = new CopyOnWriteArrayList<>();

    @Test
    void aShutdownStopsTheStepsAndUndeploys(Vertx vertx) {
        var service = service(steps -> steps.step("a", () -> called("+a"), _ -> called("-a")));
        assertEquals(new Health(true, false, Map.of()), service.health());
        vertx.deployVerticle(service).await();
        assertTrue(service.health().ready());

        service.shutdown(LONG).await();
        service.shutdown(LONG).await();

        assertEquals(List.of("+a", "-a"), calls);
        assertEquals(Set.of(), vertx.deploymentIDs());
        assertTrue(service.ended().succeeded());
    }

    @Test
    void undeployingStopsTheSteps(Vertx vertx) {
        var service = service(steps -> steps.step("a", () -> called("+a"), _ -> called("-a")));

        vertx.undeploy(vertx.deployVerticle(service).await()).await();
        service.shutdown(LONG).await();

        assertEquals(List.of("+a", "-a"), calls);
    }

    @Test
    void aShutdownEndsAStartThatHangs(Vertx vertx) {
        var service = service(steps -> steps.step("a", () -> Future.future(_ -> {}), _ -> called("-a")));
        var deployment = vertx.deployVerticle(service);

        service.shutdown(Duration.ofMillis(100)).await();

        assertEquals("test was stopped while it started",
                assertThrows(IllegalStateException.class, deployment::await).getMessage());
        assertEquals(List.of("-a"), calls);
    }

    @Test
    void theServerOfAKilledServiceIsClosedBeforeItCanBeDeployedAgain(Vertx vertx) {
        for (int round = 0; round < 200; round++) {
            var closed = Promise.<Void>promise();
            var service = service(steps -> {
                var server = vertx.createNetServer().connectHandler(_ -> {});
                steps.step("server", () -> server.listen(0, "127.0.0.1").mapEmpty(),
                        _ -> server.close().andThen(closed));
            });
            vertx.deployVerticle(service).await();

            assertTrue(service.shutdown(Duration.ZERO).map(_ -> closed.future().isComplete()).await());
        }
    }

    @Test
    void aStepThatNeverStopsDoesNotHoldUpAKill(Vertx vertx) {
        var service = service(steps -> steps.step("a", () -> called("+a"), _ -> Future.future(_ -> {})));
        vertx.deployVerticle(service).await();

        service.shutdown(Duration.ZERO).await();

        assertEquals(Set.of(), vertx.deploymentIDs());
    }

    @Test
    void wrongSettingsFailTheDeployment(Vertx vertx) {
        var service = service(_ -> {
            var settings = Settings.of(Map.of());
            settings.text("NAME");
            settings.check();
        });

        assertThrows(ConfigException.class, () -> vertx.deployVerticle(service).await());
        assertFalse(service.ended().isComplete());
    }

    @Test
    void aServiceThatCannotContinueIsNotLive(Vertx vertx) {
        var service = service(_ -> {});
        vertx.deployVerticle(service).await();
        var cause = new IllegalStateException("the ledger is gone");

        service.fail(cause);

        assertEquals(new Health(false, false, Map.of("failure", "the ledger is gone")), service.health());
        assertSame(cause, service.ended().cause());
    }

    private static ServiceVerticle service(Consumer<StartupSteps> wiring) {
        return new ServiceVerticle("test", Environment.of(Map.of())) {
            @Override
            protected void wire(Environment environment, StartupSteps steps) {
                wiring.accept(steps);
            }
        };
    }

    private Future<Void> called(String what) {
        calls.add(what);
        return Future.succeededFuture();
    }
}
