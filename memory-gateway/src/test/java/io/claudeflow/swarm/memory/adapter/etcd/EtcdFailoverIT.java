package io.claudeflow.swarm.memory.adapter.etcd;

import static org.junit.jupiter.api.Assertions.assertTrue;

import io.claudeflow.swarm.memory.EtcdProcess;
import io.claudeflow.swarm.memory.Fixtures;
import io.claudeflow.swarm.memory.ServerProcess;
import io.claudeflow.swarm.memory.port.Load;
import io.claudeflow.swarm.memory.port.OpenStore;
import io.claudeflow.swarm.mesh.memory.MemoryBackend;
import io.vertx.core.Vertx;
import io.vertx.junit5.VertxExtension;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIf;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.api.parallel.ResourceLock;

@EnabledIf(value = "io.claudeflow.swarm.memory.EtcdProcess#installed", disabledReason = "no etcd on the PATH or in KUBEBUILDER_ASSETS")
@Execution(ExecutionMode.CONCURRENT)
@Tag("thorough")
@ResourceLock(EtcdProcess.MEMBERS)
@ExtendWith(VertxExtension.class)
class EtcdFailoverIT {
    private Vertx vertx;
    private final List<EtcdProcess> members = new ArrayList<>();
    private EtcdStore store;
    private Load load;

    @BeforeEach
    void start(Vertx vertx, @TempDir Path folder) {
        this.vertx = vertx;
        for (int ordinal = 0; ordinal < 3; ordinal++) {
            members.add(EtcdProcess.member(folder, ordinal));
        }
        var context = vertx.getOrCreateContext();
        store = store(vertx);
        context.runOnContext(_ -> store.start().onFailure(_ -> {}));
        load = new Load(vertx, context, store);
        load.start();
        load.goOn(500);
    }

    private static EtcdStore store(Vertx vertx) {
        return new EtcdStore(vertx, Fixtures.storeConfig(MemoryBackend.ETCD, String.join(",", EtcdProcess.members()),
                ServerProcess.PASSWORD, Duration.ofSeconds(5)), InstantSource.system());
    }

    @AfterEach
    void stop() {
        store.stop().await();
        members.forEach(EtcdProcess::close);
    }

    private EtcdProcess leader() {
        return members.stream().filter(EtcdFailoverIT::leads).findFirst().orElseThrow();
    }

    private static boolean leads(EtcdProcess member) {
        var metrics = HttpRequest.newBuilder(URI.create("http://" + member.address() + "/metrics")).build();
        try (var client = HttpClient.newHttpClient()) {
            return client.send(metrics, BodyHandlers.ofString()).body().contains("etcd_server_is_leader 1");
        } catch (IOException | InterruptedException e) {
            throw new AssertionError(e);
        }
    }

    @Test
    void aKilledLeaderIsReplaced() {
        var leader = leader();
        leader.close();
        load.goOn(500);
        leader.restart();
        load.goOn(500);
        leader().close();
        load.goOn(500);
        load.stop().check("etcd, leader killed and back, and the next one killed");
    }

    @Test
    void theUsageIsMeasuredOnAnotherMemberWhileOneIsFrozen() {
        load.stop();
        try (var open = new OpenStore<>((own, _) -> store(own))) {
            open.insist(EtcdStore::exactUsage);
            members.getFirst().freeze();
            open.insist(EtcdStore::probe);

            assertTrue(open.ask(EtcdStore::exactUsage).usedBytes() > 0);
        } finally {
            members.getFirst().thaw();
        }
    }

    @Test
    void ofAFrozenLeaderNothingIsExpected() {
        var leader = leader();
        leader.freeze();
        load.goOn(500);
        leader.thaw();
        load.goOn(500);
        load.stop().check("etcd, leader frozen, and back");
    }
}
