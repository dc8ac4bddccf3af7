package io.claudeflow.swarm.memory.knowledge;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.claudeflow.swarm.kit.bus.Bus;
import io.claudeflow.swarm.kit.error.SwarmException;
import io.claudeflow.swarm.kit.text.Sha256;
import io.claudeflow.swarm.memory.OpenMemory;
import io.claudeflow.swarm.memory.RedisProcess;
import io.claudeflow.swarm.memory.adapter.bus.BusVotes;
import io.claudeflow.swarm.memory.adapter.codec.FindingJson;
import io.claudeflow.swarm.memory.entry.Condition;
import io.claudeflow.swarm.memory.entry.EntryId;
import io.claudeflow.swarm.memory.store.Batches;
import io.claudeflow.swarm.mesh.hivemind.HivemindLeader;
import io.claudeflow.swarm.mesh.memory.MemoryBackend;
import io.claudeflow.swarm.mesh.token.Caller;
import io.vertx.core.Vertx;
import io.vertx.junit5.VertxExtension;
import java.nio.file.Path;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/** Findings as earlier releases have stored them. */
@ExtendWith(VertxExtension.class)
class OlderFindingsIT {
    private static final Caller AGENT = new Caller.Agent("a", Set.of("a"));

    private static Finding lesson(String text, String script) {
        return new Finding(text, null, script, AGENT.account(), null, null, List.of(), List.of(), null);
    }

    private static Finding confirmed(String text, String reason) {
        return lesson(text, "first")
                .with(new Finding.Review("agent/b", Finding.Status.CONFIRMED, reason, Instant.EPOCH, null));
    }

    @Test
    void lessonsKeepTheirIdsAndAutomaticConfirmationsMakeRoom(Vertx vertx, @TempDir Path folder) {
        try (var redis = RedisProcess.start(folder); var gateway = new OpenMemory(MemoryBackend.REDIS, redis)) {
            var codec = new FindingJson();
            var checked = confirmed("checked", "I have looked");
            var older = Stream
                    .concat(Stream.of(checked),
                            IntStream.range(0, 9_000).mapToObj(n -> confirmed("number " + n, "found the same")))
                    .toList();
            gateway.ask(() -> Batches.run(older,
                    finding -> gateway.memory.write(AGENT, new EntryId(Findings.NAMESPACE, finding.idWithoutScript()),
                            OpenMemory.change(codec.write(finding).bytes()), Condition.NONE)));
            var findings = new Findings(gateway.memory, codec,
                    new BusVotes(vertx, new HivemindLeader(new Bus(vertx), "uid")), InstantSource.system());

            var repeated = gateway.ask(() -> findings.add(AGENT, lesson("checked", "first"), false)).finding();

            assertEquals(Sha256.hex("checked\0").substring(0, 16), repeated.id());
            assertNull(repeated.expires());
            assertTrue(gateway.ask(() -> findings.add(AGENT, lesson("checked", "second"), false)).created());
            assertThrows(SwarmException.class, () -> gateway.ask(() -> findings.get(older.get(1).idWithoutScript())));
            assertEquals(Finding.Status.CONFIRMED,
                    gateway.ask(() -> findings.get(older.getLast().idWithoutScript())).status());
        }
    }
}
