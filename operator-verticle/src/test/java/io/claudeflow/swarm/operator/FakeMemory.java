package io.claudeflow.swarm.operator;

import io.claudeflow.swarm.kit.bus.Bus;
import io.claudeflow.swarm.mesh.artifact.FileSpace;
import io.claudeflow.swarm.mesh.memory.MemoryChannels;
import io.claudeflow.swarm.mesh.memory.MemoryCommand;
import io.claudeflow.swarm.mesh.memory.MemoryReply;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/** In-memory memory gateway on the bus. */
final class FakeMemory {
    /** Stored entries, by the SwarmMemory's UID. */
    final Map<String, MemoryCommand.KeepEntry> entries = new ConcurrentHashMap<>();

    static FakeMemory open(Vertx vertx) throws Exception {
        var memory = new FakeMemory();
        var _ = new Bus(vertx)
                .serve(MemoryChannels.GATEWAY, (request, _) -> Future.succeededFuture(memory.answer(request)))
                .await();
        return memory;
    }

    private MemoryReply answer(MemoryCommand.Request request) {
        return switch (request.command()) {
            case MemoryCommand.KeepEntry keep -> {
                entries.put(keep.uid(), keep);
                yield new MemoryReply.Kept(keep.entry().value().length(), 100, 1, 2);
            }
            case MemoryCommand.KeepResult _ -> new MemoryReply.Kept(0, 0, 1, 0);
            case MemoryCommand.SweepEntries(var uids) -> {
                int before = entries.size();
                entries.keySet().retainAll(uids);
                yield new MemoryReply.Swept(before - entries.size());
            }
            case MemoryCommand.ReadEncryption() -> new MemoryReply.Encryption(true, true, 0);
            case MemoryCommand.ReadFileSpace() -> new MemoryReply.Files(new FileSpace(FileSpace.MEMORY, 0, 1, 1, 1));
            case MemoryCommand.ReadUsage() -> new MemoryReply.Usage(1 << 20, 1 << 30);
            case MemoryCommand.SweepTaskData() -> new MemoryReply.Swept(0);
            default -> throw new AssertionError(request);
        };
    }
}
