package io.claudeflow.swarm.jobs.table.runs;

import io.claudeflow.swarm.client.service.MemoryClient;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Opens a client of the shared memory when it is first needed, because that takes a token, and on a cluster a forwarded port. */
public final class LazyMemory implements Supplier<MemoryClient>, AutoCloseable {
    private final Supplier<MemoryClient> opener;
    private @Nullable MemoryClient client;

    public LazyMemory(Supplier<MemoryClient> opener) {
        this.opener = opener;
    }

    @Override
    public MemoryClient get() {
        if (client == null) {
            client = opener.get();
        }
        return client;
    }

    @Override
    public void close() {
        if (client != null) {
            client.close();
        }
    }
}
