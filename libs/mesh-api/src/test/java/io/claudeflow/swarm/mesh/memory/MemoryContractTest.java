package io.claudeflow.swarm.mesh.memory;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.claudeflow.swarm.kit.bus.Json;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** All commands and replies can be serialised to JSON and back. */
class MemoryContractTest {
    @Test
    void commands() throws Exception {
        var entry = new DeclaredEntry("research", "a/b", "{}", "knowledge", List.of("t"), List.of("coder-0"), 90, true,
                true,
                Instant.ofEpochMilli(1_001));
        for (var command : List.of(new MemoryCommand.KeepEntry("u", "n", entry),
                new MemoryCommand.SweepEntries(Set.of("u")), new MemoryCommand.ReadEncryption(),
                new MemoryCommand.ListLogs("u"), new MemoryCommand.ReadLogs("u", List.of("task/1")))) {
            var request = new MemoryCommand.Request("uid", command);
            assertEquals(request, roundTrip(request, MemoryCommand.Request.class));
        }
    }

    @Test
    void replies() throws Exception {
        for (var reply : List.of(new MemoryReply.Kept(2, 40, 7, 3), new MemoryReply.Swept(1),
                new MemoryReply.Usage(1, 5),
                new MemoryReply.Logs(List.of(new StoredLog("task", 1, 2, Instant.EPOCH))),
                new MemoryReply.LogTexts(Map.of("task/1", "ok")),
                new MemoryReply.Encryption(true, false, 9))) {
            assertEquals(reply, roundTrip(reply, MemoryReply.class));
        }
    }

    private static <T> T roundTrip(T value, Class<T> type) throws Exception {
        return Json.MAPPER.readValue(Json.MAPPER.writerFor(type).writeValueAsBytes(value), type);
    }
}
