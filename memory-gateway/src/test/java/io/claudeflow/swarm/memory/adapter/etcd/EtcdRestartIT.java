package io.claudeflow.swarm.memory.adapter.etcd;

import io.claudeflow.swarm.memory.EtcdProcess;
import io.claudeflow.swarm.memory.Fixtures;
import io.claudeflow.swarm.memory.ServerProcess;
import io.claudeflow.swarm.memory.port.EntryStore;
import io.claudeflow.swarm.memory.port.RestartContract;
import io.claudeflow.swarm.mesh.memory.MemoryBackend;
import io.vertx.core.Context;
import io.vertx.core.Vertx;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.condition.EnabledIf;
import org.junit.jupiter.api.parallel.ResourceLock;

@EnabledIf(value = "io.claudeflow.swarm.memory.EtcdProcess#installed", disabledReason = "no etcd on the PATH or in KUBEBUILDER_ASSETS")
@ResourceLock(EtcdProcess.MEMBERS)
@Tag("thorough")
class EtcdRestartIT extends RestartContract {
    static IntStream sizes() {
        return IntStream.of(1, 3);
    }

    @Override
    protected List<EtcdProcess> start(Path folder, int members) {
        return members == 1
                ? List.of(EtcdProcess.start(folder))
                : IntStream.range(0, members).mapToObj(ordinal -> EtcdProcess.member(folder, ordinal)).toList();
    }

    @Override
    protected void awaitReady(ServerProcess member) {
        ((EtcdProcess) member).awaitReady();
    }

    @Override
    protected EntryStore store(Vertx vertx, Context context, String addresses, Duration deadline) {
        return new EtcdStore(vertx,
                Fixtures.storeConfig(MemoryBackend.ETCD, addresses, ServerProcess.PASSWORD, deadline),
                InstantSource.system());
    }
}
