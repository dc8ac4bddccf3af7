package io.claudeflow.swarm.memory;

import io.claudeflow.swarm.memory.access.Quotas;
import io.claudeflow.swarm.memory.adapter.etcd.EtcdStore;
import io.claudeflow.swarm.memory.adapter.hazelcast.HazelcastStore;
import io.claudeflow.swarm.memory.adapter.log.AuditLog;
import io.claudeflow.swarm.memory.adapter.redis.RedisStore;
import io.claudeflow.swarm.memory.cache.CachePolicy;
import io.claudeflow.swarm.memory.cache.NearCache;
import io.claudeflow.swarm.memory.entry.Change;
import io.claudeflow.swarm.memory.entry.Value;
import io.claudeflow.swarm.memory.port.FakeLeadershipLedger;
import io.claudeflow.swarm.memory.port.OpenStore;
import io.claudeflow.swarm.memory.store.ChangeFeed;
import io.claudeflow.swarm.memory.store.Memory;
import io.claudeflow.swarm.mesh.memory.MemoryBackend;
import io.vertx.core.Future;
import java.time.Duration;
import java.time.InstantSource;
import java.util.function.Supplier;

/** The layers of one gateway above a real backend, without HTTP and the bus. */
public final class OpenMemory implements AutoCloseable {
    private final OpenStore<NearCache> store;
    public final NearCache cache;
    public final Memory memory;

    public OpenMemory(MemoryBackend backend, ServerProcess server) {
        var clock = InstantSource.system();
        var config = Fixtures.storeConfig(backend, server.address(), ServerProcess.PASSWORD, Duration.ofSeconds(20));
        store = new OpenStore<>((vertx, context) -> {
            var made = new NearCache(switch (backend) {
                case REDIS -> new RedisStore(vertx, context, config, new FakeLeadershipLedger(), clock);
                case ETCD -> new EtcdStore(vertx, config, clock);
                case HAZELCAST -> new HazelcastStore(vertx, context, config, clock);
            }, CachePolicy.LRU, 4 << 20, System::nanoTime);
            made.follow(new ChangeFeed());
            return made;
        });
        cache = store.insist(open -> open.probe().map(open));
        memory = new Memory(cache, new Quotas(0), new AuditLog(), clock);
    }

    /** Makes a call on the memory's context, and waits for it. */
    public <T> T ask(Supplier<Future<T>> call) {
        return store.ask(_ -> call.get());
    }

    /** A write of these bytes that changes no metadata. */
    public static Change change(byte[] value) {
        return new Change(_ -> new Value("application/octet-stream", value), null, null, null, null, null, null, null);
    }

    @Override
    public void close() {
        store.close();
    }
}
