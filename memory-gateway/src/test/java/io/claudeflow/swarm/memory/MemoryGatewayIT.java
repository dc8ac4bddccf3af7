package io.claudeflow.swarm.memory;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.Executors;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class MemoryGatewayIT {
    private static final String ENTRIES = "/v1/memory/it/";
    private static TestGateway gateway;
    private static String person;
    private static String coder;
    private static String tester;

    @BeforeAll
    static void start(@TempDir Path folder) throws IOException {
        gateway = new TestGateway(folder);
        person = gateway.tokens.ofUser();
        coder = gateway.agent("demo-coder-0");
        tester = gateway.agent("demo-tester-0");
        gateway.awaitReady();
        Awaitility.await().until(() -> get("nothing", tester).statusCode() == 404);
    }

    @AfterAll
    static void stop() {
        gateway.close();
    }

    private static HttpResponse<String> get(String key, String token, String... headers) {
        return OpenApi.checked(gateway.send("GET", ENTRIES + key, token, "", headers));
    }

    private static HttpResponse<String> put(String key, String token, String value, String... headers) {
        return OpenApi.checked(gateway.send("PUT", ENTRIES + key, token, value, headers));
    }

    private static HttpResponse<String> delete(String key, String token, String... headers) {
        return OpenApi.checked(gateway.send("DELETE", ENTRIES + key, token, "", headers));
    }

    private static String header(HttpResponse<?> response, String name) {
        return response.headers().firstValue(name).orElse("");
    }

    private static void assertRefused(int status, String code, HttpResponse<String> response) {
        assertEquals(status, response.statusCode(), response.body());
        assertTrue(response.body().contains("\"code\":\"" + code + "\""), response.body());
    }

    @Test
    void anEntryIsWrittenReadReplacedAndDeleted() {
        var created = put("a/b", coder, "{\"n\": 1}", "Swarm-Type", "knowledge", "Swarm-Tags", "red, round",
                "Swarm-Ttl", "1h");
        assertEquals(201, created.statusCode(), created.body());
        var read = get("a%2Fb", coder);
        assertEquals("{\"n\": 1}", read.body());
        assertEquals("application/json", header(read, "Content-Type"));
        assertEquals("knowledge", header(read, "Swarm-Type"));
        assertEquals("red, round", header(read, "Swarm-Tags"));
        assertTrue(header(read, "Swarm-Ttl").matches("3600|35[0-9]{2}"), () -> header(read, "Swarm-Ttl"));
        assertEquals(header(created, "ETag"), header(read, "ETag"));

        var replaced = put("a/b", coder, "two", "Swarm-Ttl", "0");
        assertEquals(200, replaced.statusCode());
        assertNotEquals(header(created, "ETag"), header(replaced, "ETag"));
        var head = OpenApi.checked(gateway.send("HEAD", ENTRIES + "a/b", coder, ""));
        assertEquals("3", header(head, "Content-Length"));
        assertEquals("text/plain; charset=utf-8", header(head, "Content-Type"));
        assertEquals("knowledge", header(head, "Swarm-Type"), "what is not said stays");
        assertEquals("", header(head, "Swarm-Ttl"));

        assertEquals(204, delete("a/b", coder).statusCode());
        assertRefused(404, "NotFound", get("a/b", coder));
        assertRefused(404, "NotFound", delete("a/b", coder));
    }

    @Test
    void aVersionIsComparedBeforeItIsReplaced() {
        assertRefused(412, "PreconditionFailed", put("cas", coder, "1", "If-Match", "*"));
        var first = header(put("cas", coder, "1", "If-None-Match", "*"), "ETag");
        assertRefused(412, "PreconditionFailed", put("cas", coder, "x", "If-None-Match", "*"));
        assertEquals(304, get("cas", coder, "If-None-Match", first).statusCode());
        assertEquals(304, get("cas", coder, "If-None-Match", "\"7\", W/" + first).statusCode(),
                "a proxy has weakened it");
        assertRefused(412, "PreconditionFailed", put("cas", coder, "x", "If-Match", "W/" + first));
        assertEquals(200, put("cas", coder, "2", "If-Match", "\"7\", " + first).statusCode());
        assertRefused(412, "PreconditionFailed", put("cas", coder, "x", "If-Match", first));
        assertRefused(412, "PreconditionFailed", delete("cas", coder, "If-Match", first));
        assertRefused(412, "PreconditionFailed", get("cas", coder, "If-Match", first));
        assertEquals("2", get("cas", coder, "If-None-Match", first).body());
    }

    @Test
    void manyWhoWriteAtOnceAllDo() throws Exception {
        try (var writers = Executors.newVirtualThreadPerTaskExecutor()) {
            var writes = IntStream.range(0, 50)
                    .<Callable<Integer>>mapToObj(n -> () -> put("busy", coder, "" + n).statusCode())
                    .toList();
            var statuses = new ArrayList<Integer>();
            for (var write : writers.invokeAll(writes)) {
                statuses.add(write.get());
            }
            assertEquals(1, Collections.frequency(statuses, 201), statuses::toString);
            assertEquals(49, Collections.frequency(statuses, 200), statuses::toString);
        }
    }

    @Test
    void whatIsSharedByNameIsHiddenFromOthers() {
        assertEquals(201, put("open", coder, "1").statusCode());
        assertEquals("1", get("open", tester).body());
        assertRefused(403, "NotShared", put("open", tester, "2"));

        assertEquals(201, put("secret", coder, "1", "Swarm-Shared-With", "analyst-7").statusCode());
        assertRefused(404, "NotFound", get("secret", tester));
        assertRefused(403, "NotShared", delete("secret", tester));
        assertEquals("1", get("secret", person).body());
        assertEquals(200, put("secret", coder, "2", "Swarm-Shared-With", "tester-0").statusCode());
        assertEquals(200, put("secret", tester, "3").statusCode());
        assertEquals(204, delete("secret", person).statusCode());
    }

    @Test
    void whoHasGoneIsLetInNoMore() {
        var token = gateway.agent("demo-leaver-0");
        Awaitility.await().until(() -> get("nothing", token).statusCode() == 404);
        gateway.remove("demo-leaver-0");
        Awaitility.await().until(() -> get("nothing", token).statusCode() == 403);
        assertRefused(401, "Unauthenticated", get("nothing", "noise"));
        var without = OpenApi.checked(gateway.send(TestGateway.request(ENTRIES + "nothing")));
        assertRefused(401, "Unauthenticated", without);
        assertEquals("Bearer", header(without, "WWW-Authenticate"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "a//b", "a/", "/a", ".", "a/../b", "a/%2e%2e/b", "%2e%2e/other/b", "a%00b", "%ff",
        "%zz",
        "%2"})
    void aKeyIsTakenAsItWasSentOrNotAtAll(String key) throws IOException {
        var answer = RawHttp.get(gateway.address(), ENTRIES + key, coder);
        assertTrue(answer.startsWith("HTTP/1.1 400") && answer.contains("InvalidKey"), answer);
    }

    @Test
    void aValueHasOneMebibyteAtMost() {
        var most = "x".repeat(1 << 20);
        assertEquals(201, put("large", coder, most).statusCode());
        assertEquals(most, get("large", coder).body());
        assertRefused(413, "TooLarge", put("large", coder, most + "x"));
        var unannounced = BodyPublishers.ofInputStream(() -> new ByteArrayInputStream(new byte[(1 << 20) + 1]));
        assertRefused(413, "TooLarge", gateway.send(
                TestGateway.request(ENTRIES + "large").PUT(unannounced).header("Authorization", "Bearer " + coder)));
        assertEquals(204, delete("large", coder).statusCode());
    }

    @Test
    void anAgentFillsItsOwnShareAlone() {
        var hoarder = gateway.agent("demo-hoarder-0");
        Awaitility.await().until(() -> get("nothing", hoarder).statusCode() == 404);
        var value = "x".repeat(1 << 20);
        int kept = 0;
        while (kept <= TestGateway.QUOTA >> 20 && put("hoard-" + kept, hoarder, value).statusCode() == 201) {
            kept++;
        }
        assertEquals((TestGateway.QUOTA >> 20) - 1, kept, "the metadata of the entries counts too");
        assertRefused(507, "QuotaExceeded", put("hoard-" + kept, hoarder, value));
        assertEquals(201, put("modest", tester, value).statusCode());
        for (int n = 0; n < kept; n++) {
            assertEquals(204, delete("hoard-" + n, hoarder).statusCode());
        }
        assertEquals(201, put("hoard-" + kept, hoarder, value).statusCode());
    }

    @Test
    void whatThisReleaseCannotDoIsRefused() {
        assertRefused(400, "Invalid", put("plain", coder, "1", "Swarm-Encryption", "rot13"));
        assertRefused(400, "Invalid", put("plain", coder, "1", "Swarm-Ttl", "soon"));
        assertRefused(400, "Invalid", put("plain", coder, "1", "Swarm-Type", "two words"));
        assertRefused(400, "Invalid", gateway.send("POST", ENTRIES + "plain?op=multiply", coder, "1"));
        var brewed = gateway.send("BREW", ENTRIES + "plain", coder, "1");
        assertRefused(405, "MethodNotAllowed", brewed);
        assertEquals("DELETE, GET, HEAD, PATCH, POST, PUT", header(brewed, "Allow"));
        assertRefused(405, "MethodNotAllowed", gateway.send("DELETE", "/v1/memory/it", coder, ""));
        assertRefused(404, "NotFound", gateway.send("GET", "/v1/elsewhere", coder, ""));
        assertRefused(404, "NotFound", gateway.send("PUT", "/v1/elsewhere", coder, "1"));
    }

    @Test
    void anExpiredEntryIsNotThere() {
        assertEquals(201, put("brief", coder, "1", "Swarm-Ttl", "100ms").statusCode());
        Awaitility.await().until(() -> get("brief", coder).statusCode() == 404);
        assertEquals(201, put("brief", tester, "1").statusCode(), "it is somebody else's now");
    }

    @Test
    void aValueIsChangedWhereItIs() {
        var merged = send("PATCH", "edited", "{\"a\": 1, \"b\": {\"c\": null, \"d\": 2}}", "Swarm-Type", "state");
        assertEquals(201, merged.statusCode(), merged.body());
        assertEquals(200, send("PATCH", "edited", "{\"a\": null, \"b\": {\"e\": [3]}}").statusCode());
        var read = get("edited", coder);
        assertEquals("{\"b\":{\"d\":2,\"e\":[3]}}", read.body());
        assertEquals("state", header(read, "Swarm-Type"));
        assertRefused(403, "NotShared", OpenApi.checked(gateway.send("PATCH", ENTRIES + "edited", tester, "{}")));

        assertEquals("1", send("POST", "counter?op=increment", "").body());
        assertEquals("42", send("POST", "counter?op=increment", "41").body());
        assertRefused(400, "Invalid", send("POST", "edited?op=increment", ""));
        assertEquals(201, send("POST", "log?op=append", "one\n").statusCode());
        assertEquals(200, send("POST", "log?op=append", "two\n").statusCode());
        assertEquals("one\ntwo\n", get("log", coder).body());
        assertRefused(413, "TooLarge", send("POST", "log?op=append", "x".repeat((1 << 20) - 7)));
    }

    @Test
    void jsonKeepsItsDigits() {
        var json = "{\"sum\":12345678901234567.89,\"big\":1e400}";
        var refused = put("digits", coder, "{\"a\":1,}", "Content-Type", "application/json");
        assertRefused(400, "Invalid", refused);
        assertTrue(refused.body().contains("line 1, column 8"), refused.body());
        assertEquals(201, put("digits", coder, json, "Content-Type", "application/json").statusCode());
        assertEquals(200, send("PATCH", "digits", "{\"x\":1.10}").statusCode());
        var merged = "{\"sum\":12345678901234567.89,\"big\":1e400,\"x\":1.10}";
        assertEquals(merged, get("digits", coder).body());
        var batch = "{\"get\":[\"digits\"],\"put\":{\"copy\":{\"value\":" + merged + "}}}";
        var answer = gateway.send("POST", ENTRIES + "batch", coder, batch).body();
        assertTrue(answer.contains("\"value\":" + merged), answer);
        assertEquals(merged, get("copy", coder).body());
    }

    @Test
    void wordsMayHaveAccents() {
        assertEquals(201, put("worded", coder, "1", "Swarm-Tags", "UTF-8''gr%C3%BCn").statusCode());
        var listed = gateway.send("GET", "/v1/memory/it?tag=gr%C3%BCn", coder, "").body();
        assertTrue(listed.contains("\"tags\":[\"grün\"]"), listed);
    }

    private static HttpResponse<String> send(String method, String key, String body, String... headers) {
        return OpenApi.checked(gateway.send(method, ENTRIES + key, coder, body, headers));
    }

    @Test
    void manyWhoAddAtOnceAreAllCounted() throws Exception {
        try (var agents = Executors.newVirtualThreadPerTaskExecutor()) {
            for (var added : agents.invokeAll(Collections
                    .<Callable<Integer>>nCopies(50, () -> send("POST", "votes?op=increment", "").statusCode()))) {
                assertTrue(added.get() < 300);
            }
        }
        assertEquals("50", get("votes", coder).body());
    }

    @Test
    void readsAreCounted() {
        assertEquals(404, get("uncounted", coder).statusCode());
        var metrics = gateway.metrics();
        for (var name : new String[]{"swarm_memory_hit_rate ", "swarm_memory_misses_total ",
            "swarm_memory_request_seconds_count{backend=\"redis\",operation=\"get\"} "}) {
            assertTrue(metrics.contains("\n" + name), metrics);
        }
    }

    @Test
    void vertxMetricsHaveNoLabelThatAClientChooses() {
        assertEquals(404, get("chosen", coder).statusCode());
        assertEquals(405, gateway.send("CHOSEN", "/v1/memory/chosen/chosen", coder, "").statusCode());
        assertEquals(404, gateway.send("GET", "/chosen", coder, "").statusCode());

        var metrics = gateway.metrics();

        for (var series : new String[]{
            "vertx_http_server_requests_total{code=\"404\",route=\"GET /v1/memory/{namespace}/{key}\"} ",
            "vertx_eventbus_sent_total{address=\"hivemind.0\",side=\"local\"} ",
            "vertx_pool_in_use{pool_name=\"vert.x-worker-thread\",pool_type=\"worker\"} "}) {
            assertTrue(metrics.contains("\n" + series), series);
        }
        // Only labels count: a sample's value may be 127.0 or 1.2345678E-4.
        var unbounded = Pattern.compile("(?i)\\{.*(chosen|127\\.0|\\p{XDigit}{8}-).*}").asPredicate();
        assertEquals(List.of(), metrics.lines().filter(unbounded).toList());
    }

    @Test
    void theDescriptionIsServed() {
        assertEquals(OpenApi.text(), gateway.send(TestGateway.request("/v1/openapi.yaml")).body());
    }
}
