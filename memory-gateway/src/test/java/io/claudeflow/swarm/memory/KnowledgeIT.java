package io.claudeflow.swarm.memory;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import io.claudeflow.swarm.kit.bus.Json;
import io.claudeflow.swarm.memory.adapter.codec.FindingJson;
import io.claudeflow.swarm.memory.entry.Value;
import io.claudeflow.swarm.memory.knowledge.Finding;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** {@code /v1/knowledge} of a gateway without a neural service. */
class KnowledgeIT {
    private static TestGateway gateway;
    private static String coder;
    private static String tester;
    private static String person;

    @BeforeAll
    static void start(@TempDir Path folder) throws IOException {
        gateway = new TestGateway(folder);
        coder = gateway.agent("demo-coder-0");
        tester = gateway.agent("demo-tester-0");
        person = gateway.tokens.ofUser();
        gateway.awaitReady();
        Awaitility.await().until(() -> gateway.send("GET", "/v1/knowledge", tester, "").statusCode() == 200);
    }

    @AfterAll
    static void stop() {
        gateway.close();
    }

    /** Single quotes in the body stand for double ones. */
    private static JsonNode send(int status, String method, String path, String token, String body) {
        var answer = OpenApi.checked(gateway.send(method, "/v1/knowledge" + path, token, body.replace('\'', '"')));
        assertEquals(status, answer.statusCode(), answer.body());
        try {
            return Json.MAPPER.readTree(answer.body());
        } catch (JsonProcessingException e) {
            throw new AssertionError(e);
        }
    }

    private static String learn(String token, String text) {
        return send(201, "POST", "", token, "{'text': '" + text + "'}").path("id").asText();
    }

    private static String review(String token, String id, String verb) {
        return send(200, "POST", "/" + id + "/" + verb, token, "{'reason': 'I have looked'}").path("status").asText();
    }

    private static List<String> recall(String query) {
        return send(200, "GET", "?" + query, tester, "").path("findings")
                .valueStream()
                .map(found -> found.path("id").asText())
                .toList();
    }

    @Test
    void theSameTextConfirmsAFindingUnlessItIsTheAuthorsOrWasRecalled() {
        var id = learn(coder, "The cache is cold");
        assertEquals("claim", send(200, "POST", "", coder, "{'text': 'The cache is cold'}").path("status").asText());
        assertEquals("claim",
                send(200, "POST", "", tester, "{'text': 'The cache is cold', 'recalled': true}").path("status")
                        .asText());
        assertTrue(send(200, "GET", "/" + id, person, "").has("expires"));

        var confirmed = send(200, "POST", "", tester, "{'text': 'The cache is cold'}");
        assertEquals(List.of(id, "confirmed", "agent/demo-coder-0"),
                Stream.of("id", "status", "author").map(field -> confirmed.path(field).asText()).toList());
        assertTrue(confirmed.has("expires"));
        assertFalse(send(200, "POST", "/" + id + "/confirm", tester, "{}").has("expires"));
    }

    @Test
    void aPersonOutweighsAgentsAndARetractionDisputesWhatIsBasedOnIt() {
        var base = learn(coder, "Release 4.2 leaks memory");
        var derived = send(201, "POST", "", tester, "{'text': 'Roll back', 'basedOn': ['" + base + "']}").path("id")
                .asText();
        send(400, "POST", "/" + base + "/confirm", coder, "{}");
        send(403, "POST", "/" + base + "/retract", tester, "{}");
        assertEquals("disputed", review(tester, base, "dispute"));
        assertEquals("confirmed", review(person, base, "confirm"));
        assertEquals("confirmed", review(tester, base, "dispute"));

        assertEquals("retracted", review(coder, base, "retract"));
        assertEquals("disputed", send(200, "GET", "/" + derived, coder, "").path("status").asText());
        assertFalse(recall("near=release+leaks+memory").contains(base));
        send(400, "POST", "/" + base + "/confirm", person, "{}");
    }

    @Test
    void wordsFindAFindingThatOutlivesItsAuthorAndDisputedOnesComeLast() {
        var guest = gateway.agent("demo-guest-0");
        Awaitility.await("the gateway knows the new agent").untilAsserted(() -> send(200, "GET", "", guest, ""));
        var wrong = learn(guest, "Checkout is slow on Mondays");
        var right = learn(coder, "Checkout is slower, because an index is missing");
        gateway.remove("demo-guest-0");
        assertEquals("words", send(200, "GET", "?near=checkout", tester, "").path("method").asText());
        assertEquals(List.of(wrong, right), recall("near=checkout+is+slow+on+mondays"));
        review(tester, wrong, "dispute");
        assertEquals(List.of(right, wrong), recall("near=checkout+is+slow+on+mondays"));
        assertEquals(List.of(), recall("near=pizza+with+anchovy"));
    }

    @Test
    void aLessonIsFoundByItsFailureAndByItsScript() {
        var id = send(201, "POST", "", coder,
                "{'text': 'Use --batch 500', 'failure': 'too many rows in one request', 'script': '0123456789abcdef'}")
                .path("id")
                .asText();
        assertEquals(List.of(id), recall("lessons=true&near=request+has+too+many+rows"));
        assertEquals(List.of(id), recall("script=0123456789abcdef"));
        assertEquals(List.of(), recall("script=fedcba9876543210"));
    }

    @Test
    void twoScriptsThatLearnTheSameTextEachHaveTheirLesson() {
        for (var script : List.of("1".repeat(16), "2".repeat(16))) {
            var lesson = "{'text': '500', 'script': '" + script + "'}";
            var id = send(201, "POST", "", coder, lesson).path("id").asText();

            assertEquals(id, send(200, "POST", "", tester, lesson).path("id").asText());
            assertEquals(List.of(id), recall("script=" + script));
        }
    }

    @Test
    void badInputAndOrdinaryWritesAreRefused() {
        var id = learn(coder, "ü".repeat(2_048));
        assertTrue(send(400, "POST", "", coder, "{'text': 'x" + "ü".repeat(2_048) + "'}").toString()
                .contains("4097 bytes"));
        send(400, "POST", "", coder, "{'text': ' '}");
        send(404, "POST", "", coder, "{'text': 'So', 'basedOn': ['0000000000000000']}");
        send(400, "POST", "/" + id + "/dispute", tester, "{}");
        send(404, "GET", "/nonsense", coder, "");
        for (var method : List.of("PUT", "DELETE")) {
            assertEquals(403, gateway.send(method, "/v1/memory/swarm.knowledge/" + id, coder, "").statusCode());
        }
    }

    @Test
    void theStoredFormatIsRead() throws IOException {
        try (var golden = Objects.requireNonNull(KnowledgeIT.class.getResourceAsStream("/golden/finding-1.json"))) {
            assertEquals(new Finding("Use --batch 500", "too many rows", "0123456789abcdef", "agent/a", "import", 2,
                    List.of("fedcba9876543210"),
                    List.of(new Finding.Review("agent/b", Finding.Status.DISPUTED, "too slow",
                            Instant.parse("2026-12-27T12:00:00Z"), null)),
                    "a-decision"), new FindingJson().read(new Value("application/json", golden.readAllBytes())));
        }
    }
}
