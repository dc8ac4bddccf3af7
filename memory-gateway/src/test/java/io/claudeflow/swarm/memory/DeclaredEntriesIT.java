package io.claudeflow.swarm.memory;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.claudeflow.swarm.kit.error.SwarmException;
import io.claudeflow.swarm.mesh.memory.DeclaredEntry;
import io.claudeflow.swarm.mesh.memory.MemoryCommand.KeepEntry;
import io.claudeflow.swarm.mesh.memory.MemoryCommand.SweepEntries;
import io.claudeflow.swarm.mesh.memory.MemoryReply.Kept;
import io.claudeflow.swarm.mesh.memory.MemoryReply.Swept;
import java.io.IOException;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Set;
import org.awaitility.Awaitility;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Entries that the mesh operator declares for SwarmMemories, as users and agents see them. */
class DeclaredEntriesIT {
    private static TestGateway gateway;
    private static String person;
    private static String coder;

    @BeforeAll
    static void start(@TempDir Path folder) throws IOException {
        gateway = new TestGateway(folder);
        person = gateway.tokens.ofUser();
        coder = gateway.agent("demo-coder-0");
        gateway.awaitReady();
        Awaitility.await().until(() -> send("GET", "nothing", coder).statusCode() == 404);
    }

    @AfterAll
    static void stop() {
        gateway.close();
    }

    private static HttpResponse<String> send(String method, String key, String token) {
        return OpenApi.checked(gateway.send(method, "/v1/memory/it/" + key, token, "theirs"));
    }

    private static DeclaredEntry entry(String key, String value, @Nullable Instant expires) {
        return new DeclaredEntry("it", key, value, "knowledge", List.of(), List.of(), 50, null, false, expires);
    }

    private static Kept keep(String uid, String name, DeclaredEntry entry) {
        return assertInstanceOf(Kept.class, gateway.ask(new KeepEntry(uid, name, entry)));
    }

    private static String refusal(String uid, String name, DeclaredEntry entry) {
        return assertThrows(SwarmException.class, () -> keep(uid, name, entry)).code().name();
    }

    @Test
    void itIsReadAsUsualAndChangedByNobodyElse() {
        var kept = keep("u1", "findings", entry("a/b", "{\"n\": 1}", null));
        assertEquals(8, kept.size());
        assertTrue(kept.storedSize() > 8);
        assertEquals(kept, keep("u1", "findings", entry("a/b", "{\"n\": 1}", null)), "said twice, written once");

        var read = send("GET", "a/b", coder);
        assertEquals("{\"n\": 1}", read.body());
        assertEquals("application/json", read.headers().firstValue("Content-Type").orElseThrow());
        for (var token : List.of(coder, person)) {
            for (var method : List.of("PUT", "DELETE")) {
                var refused = send(method, "a/b", token);
                assertEquals(409, refused.statusCode());
                assertTrue(refused.body().contains("ManagedByResource")
                        && refused.body().contains("swarmmemory/findings"), refused.body());
            }
        }
    }

    @Test
    void itMovesWithItsKeyAndGoesWithItsResource() {
        keep("u2", "moving", entry("old", "1", null));
        keep("u2", "moving", entry("new", "1", null));
        assertEquals(404, send("GET", "old", person).statusCode());
        assertEquals("1", send("GET", "new", person).body());

        keep("u3", "moving", entry("new", "1", null));
        assertEquals(new Swept(0), gateway.ask(new SweepEntries(Set.of("u1", "u3", "u4", "u6"))),
                "it was made again by its name");
        assertEquals(200, send("GET", "new", person).statusCode());
        assertEquals(new Swept(1), gateway.ask(new SweepEntries(Set.of("u1", "u4", "u6"))));
        assertEquals(404, send("GET", "new", person).statusCode());
    }

    @Test
    void whatIsSomebodyElsesIsNotTouched() {
        assertEquals(201, send("PUT", "mine", coder).statusCode());
        assertEquals("KeyTaken", refusal("u4", "taker", entry("mine", "1", null)));
        assertEquals("theirs", send("GET", "mine", coder).body());
        assertEquals(204, send("DELETE", "mine", coder).statusCode());
        keep("u4", "taker", entry("mine", "1", null));
        assertEquals("KeyTaken", refusal("u5", "other", entry("mine", "1", null)));
        assertEquals("KeyTaken", refusal("u5", "other", new DeclaredEntry("swarm.claudeflow.io", "swarmmemories", "",
                "", List.of(), List.of(), 50, null, false, null)));
    }

    @Test
    void itEndsWhenItIsSaid() {
        keep("u6", "brief", entry("brief", "1", Instant.now().plusMillis(500).truncatedTo(ChronoUnit.MILLIS)));
        assertEquals("1", send("GET", "brief", person).body());
        Awaitility.await().until(() -> send("GET", "brief", person).statusCode() == 404);
    }
}
