package io.claudeflow.swarm.memory;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.net.http.HttpClient;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Executors;
import java.util.stream.Stream;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Requests for several entries at once. */
class NamespaceIT {
    private static final ObjectMapper JSON = new ObjectMapper();

    private static TestGateway gateway;
    private static String coder;
    private static String tester;

    @BeforeAll
    static void start(@TempDir Path folder) throws IOException {
        gateway = new TestGateway(folder);
        coder = gateway.agent("demo-coder-0");
        tester = gateway.agent("demo-tester-0");
        gateway.awaitReady();
        Awaitility.await().until(() -> send("GET", "none/nothing", tester, "").statusCode() == 404);
    }

    @AfterAll
    static void stop() {
        gateway.close();
    }

    private static HttpResponse<String> send(String method, String path, String token, String body,
            String... headers) {
        return OpenApi.checked(gateway.send(method, "/v1/memory/" + path, token, body, headers));
    }

    private static void put(String path, String token, String... headers) {
        assertEquals(201, send("PUT", path, token, "1", headers).statusCode());
    }

    private static JsonNode json(HttpResponse<String> answer) {
        assertEquals(200, answer.statusCode(), answer.body());
        try {
            return JSON.readTree(answer.body());
        } catch (JsonProcessingException e) {
            throw new AssertionError(e);
        }
    }

    private static List<String> keys(String path, String token) {
        var keys = new ArrayList<String>();
        json(send("GET", path, token, "")).get("entries").forEach(entry -> keys.add(entry.get("key").textValue()));
        return keys;
    }

    @Test
    void entriesAreFoundByWhatIsSaidOfThem() {
        put("found/a/1", coder, "Swarm-Type", "knowledge", "Swarm-Tags", "red,round");
        put("found/a/2", tester, "Swarm-Tags", "red");
        put("found/b", coder, "Swarm-Shared-With", "analyst-7");
        put("found/c", coder, "Swarm-Ttl", "1ms");
        assertEquals(List.of("a/1", "a/2", "b"), keys("found", coder));
        assertEquals(List.of("a/1", "a/2"), keys("found", tester), "what is hidden is not listed");
        assertEquals(List.of("a/1", "a/2"), keys("found?prefix=a/", coder));
        assertEquals(List.of("a/1", "a/2"), keys("found?tag=red", coder));
        assertEquals(List.of("a/1"), keys("found?tag=red&type=knowledge", coder));
        assertEquals(List.of("a/2"), keys("found?owner=demo-tester-0", coder));
        assertEquals(List.of(), keys("elsewhere", coder));
        assertEquals(400, send("GET", "found?limit=0", coder, "").statusCode());
        assertEquals(400, send("GET", "found?cursor=%25", coder, "").statusCode());
    }

    @Test
    void onlyPeopleListTheNamespaces() {
        put("zy/one", coder);
        put("zz/one", coder);

        var listed = OpenApi.checked(gateway.send("GET", "/v1/namespaces?after=zx", gateway.tokens.ofUser(), ""));

        assertEquals("[\"zy\",\"zz\"]", json(listed).get("namespaces").toString());
        assertEquals(403, gateway.send("GET", "/v1/namespaces", coder, "").statusCode());
    }

    @Test
    void aListHasPages() {
        for (int n = 100; n < 350; n++) {
            put("pages/" + n, coder);
        }
        var seen = new ArrayList<String>();
        var cursor = "";
        while (cursor != null) {
            var page = json(send("GET", "pages?limit=60&cursor=" + cursor, coder, ""));
            page.get("entries").forEach(entry -> seen.add(entry.get("key").textValue()));
            cursor = page.path("cursor").textValue();
        }
        assertEquals(250, seen.size());
        assertEquals(seen.stream().distinct().sorted().toList(), seen);
    }

    @Test
    void severalEntriesAreChangedAtOnceOrNotAtAll() {
        put("many/old", coder);
        put("many/theirs", tester);
        var done = json(send("POST", "many/batch", coder,
                """
                        {"get": ["old", "nothing"], "delete": ["old"],
                         "put": {"json": {"value": {"a": [1]}, "type": "t", "ttl": "1h"}, "text": {"text": "one two", "version": "0"},
                                 "bytes": {"base64": "/w=="}}}"""));
        assertEquals(1, done.at("/entries/old/value").intValue());
        assertFalse(done.get("entries").has("nothing"));
        assertEquals(List.of("bytes", "json", "text", "theirs"), keys("many", coder));
        assertEquals("{\"a\":[1]}", send("GET", "many/json", coder, "").body());
        var read = json(send("POST", "many/batch", coder, "{\"get\": [\"json\", \"text\", \"bytes\"]}"));
        assertEquals("one two", read.at("/entries/text/text").textValue());
        assertEquals("/w==", read.at("/entries/bytes/base64").textValue());
        assertEquals(done.at("/written/json"), read.at("/entries/json/version"));

        assertEquals(403, send("POST", "many/batch", coder,
                "{\"put\": {\"new\": {\"value\": 1}, \"theirs\": {\"value\": 1}}}").statusCode());
        assertEquals(412, send("POST", "many/batch", coder,
                "{\"put\": {\"new\": {\"value\": 1}, \"json\": {\"value\": 1, \"version\": \"1\"}}}").statusCode());
        assertEquals(404, send("GET", "many/new", coder, "").statusCode());
        for (var wrong : List.of("", "[]", "{\"puts\": {}}", "{\"put\": {\"a\": {}}}", "{\"put\": {\"a\": null}}",
                "{\"get\": [null]}",
                "{\"put\": {\"a//b\": {\"value\": 1}}}",
                "{\"put\": {\"a\": {\"value\": 1}}, \"delete\": [\"a\"]}")) {
            assertEquals(400, send("POST", "many/batch", coder, wrong).statusCode(), wrong);
        }
    }

    /** Reads events until it is closed. */
    private static final class Watcher implements AutoCloseable {
        private final HttpClient client = HttpClient.newHttpClient();
        private final List<String> lines = new CopyOnWriteArrayList<>();

        Watcher(String path, String token, String last) {
            var request = TestGateway.request("/v1/memory/" + path)
                    .header("Authorization", "Bearer " + token)
                    .header("Last-Event-ID", last);
            var _ = client.sendAsync(request.build(), BodyHandlers.ofLines())
                    .thenAcceptAsync(answer -> answer.body().forEach(lines::add));
            Awaitility.await("an answer").until(() -> !lines.isEmpty());
        }

        /** Waits for this number of events. */
        void events(int count) {
            Awaitility.await(count + " events")
                    .until(() -> lines.stream().filter(line -> line.startsWith("data: ")).count() >= count);
        }

        String last() {
            return lines.stream().filter(line -> line.startsWith("id: ")).toList().getLast().substring(4);
        }

        @Override
        public void close() {
            client.shutdownNow();
        }
    }

    @Test
    void whoWatchesIsToldOfWhatHeMayRead() {
        String last;
        try (var watcher = new Watcher("seen?watch&prefix=a", tester, "")) {
            put("seen/a1", coder);
            put("seen/a2", coder, "Swarm-Shared-With", "analyst-7");
            put("seen/b", coder);
            put("unseen/a", coder);
            put("seen/a3", coder, "Swarm-Ttl", "200ms");
            assertEquals(204, send("DELETE", "seen/a1", coder, "").statusCode());
            watcher.events(4);
            assertTrue(watcher.lines.containsAll(List.of("event: written", "event: deleted", "event: expired")),
                    watcher.lines::toString);
            assertFalse(String.join("", watcher.lines).matches(".*\"(a2|b|a)\".*"), watcher.lines::toString);
            last = watcher.last();
        }
        put("seen/a4", coder);
        try (var again = new Watcher("seen?watch", tester, last)) {
            again.events(1);
            assertTrue(again.lines.get(2).contains("\"a4\""), again.lines::toString);
        }
        try (var lost = new Watcher("seen?watch", tester, "long-ago")) {
            lost.events(3);
            assertEquals("event: resync", lost.lines.getFirst());
            assertTrue(String.join("", lost.lines).matches(".*\"a4\".*\"b\".*"), lost.lines::toString);
        }
    }

    /** Each client has its own connection, and the gateway gives connections to its event loops in turn. */
    @Test
    void clientsOnAllEventLoopsShareOneMemory() throws Exception {
        int clients = 2 * Runtime.getRuntime().availableProcessors();
        var increment = TestGateway.request("/v1/memory/loops/n?op=increment")
                .header("Authorization", "Bearer " + coder)
                .POST(BodyPublishers.ofString("1"))
                .build();
        Callable<Void> twenty = () -> {
            try (var client = HttpClient.newHttpClient()) {
                for (int i = 0; i < 20; i++) {
                    assertEquals(2, client.send(increment, BodyHandlers.discarding()).statusCode() / 100);
                }
            }
            return null;
        };
        var watchers = Stream.generate(() -> new Watcher("loops?watch", tester, "long-ago")).limit(clients).toList();
        try (var threads = Executors.newVirtualThreadPerTaskExecutor()) {
            Awaitility.await().until(() -> watchers.stream().allMatch(watcher -> watcher.lines.size() > 3));
            for (var done : threads.invokeAll(Collections.nCopies(clients, twenty))) {
                done.get();
            }

            assertEquals(String.valueOf(20 * clients), send("GET", "loops/n", coder, "").body());
            watchers.forEach(watcher -> watcher.events(20 * clients));
        } finally {
            watchers.forEach(Watcher::close);
        }
    }
}
