package io.claudeflow.swarm.memory;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Random requests, built from valid, almost valid and invalid parts, by an agent that may not read another agent's shared entry. Every
 * answer must be in the API's description, and none may reveal or change the value. {@code -Dfuzz.requests=N} sets the number of requests,
 * {@code -Dfuzz.seed=N} repeats a sequence.
 */
class FuzzedRequestsIT {
    private static final int REQUESTS = Integer.getInteger("fuzz.requests", 5_000);
    private static final String SECRET = "only-for-analyst-7";
    private static final String KEY = "/v1/memory/it/secret/plan";
    private static final List<String> METHODS = List.of("GET", "GET", "HEAD", "PUT", "PUT", "DELETE", "POST", "POST",
            "PATCH",
            "OPTIONS", "BREW");
    private static final List<String> PARTS = List.of("it", "secret", "plan", "plan", "%70lan", "", ".", "..", "%2e%2e",
            "%2F", "it%2Fsecret", "%00", "%ff", "%zz", "%", "\u00fc", "?prefix=plan", "?op=append", "?op=increment",
            "?limit=1&cursor=x", "?%", "batch", "#plan", ";plan", "*",
            "\\", "'\"", "x".repeat(600), "x".repeat(5_000));
    private static final List<String> NAMES = List.of("Swarm-Ttl", "Swarm-Type", "Swarm-Tags", "Swarm-Shared-With",
            "Swarm-Encryption", "Swarm-Owner", "If-Match", "If-None-Match", "Content-Type", "Range", "Expect",
            "Transfer-Encoding", "X-Http-Method-Override", "X-Original-Url");
    private static final List<String> VALUES = List.of("", "0", "1h", "-1", "99999999999999999999", "*", "\"1\"",
            "W/\"1\"", "\"", ",", "tester-0", "demo-analyst-7", "a,b,a", "\u00e4", "x".repeat(9_000), "GET",
            "100-continue",
            "bytes=0-1", "application/json", KEY);

    private static final List<String> BATCHES = List.of("", "1", "{}", "{\"get\": [\"secret/plan\"]}",
            "{\"delete\": [\"secret/plan\"]}", "{\"put\": {\"secret/plan\": {\"value\": 1}}}",
            "{\"put\": {\"../it/secret/plan\": {\"text\": \"x\"}}}", "{\"get\": [null, 1, []]}",
            "{\"put\": {\"a\": null}}",
            "[".repeat(5_000));

    private final long seed = Long.getLong("fuzz.seed", System.nanoTime());
    private final Random random = new Random(seed);

    @Test
    void everyAnswerIsKnownAndGivesNothingAway(@TempDir Path folder) throws IOException {
        var seen = new TreeMap<String, Integer>();
        try (var gateway = new TestGateway(folder)) {
            var owner = gateway.agent("demo-coder-0");
            var tokens = List.of(gateway.agent("demo-tester-0"), gateway.agent("demo-tester-0"), "noise", "");
            gateway.awaitReady();
            Awaitility.await()
                    .until(() -> gateway.send("PUT", KEY, owner, SECRET, "Swarm-Shared-With", "analyst-7")
                            .statusCode() < 300);
            for (int n = 0; n < REQUESTS; n++) {
                var request = request(pick(tokens));
                var answer = answer(gateway, request);
                var shown = shown(n, request, answer);
                assertTrue(answer.matches("(?s)HTTP/1\\.[01] (2|3|4)\\d\\d .*"), shown);
                assertFalse(answer.contains(SECRET), shown);
                if (answer.startsWith("4", 9) && !request.startsWith("HEAD")) {
                    assertTrue(answer.contains("\"code\":\""), shown);
                }
                seen.merge(answer.substring(9, 12), 1, Integer::sum);
            }
            assertEquals(SECRET, gateway.send("GET", KEY, owner, "").body());
        }
        System.out.println(REQUESTS + " requests of seed " + seed + ": " + seen);
    }

    private String shown(int number, String request, String answer) {
        return "request " + number + " of seed " + seed + ":\n" + request + "\n---\n" + answer;
    }

    private String request(String token) {
        var method = pick(METHODS);
        var path = random.nextInt(4) == 0
                ? KEY
                : "/v1/memory/" + random.ints(random.nextInt(4), 0, PARTS.size())
                        .mapToObj(PARTS::get)
                        .collect(Collectors.joining("/"));
        var body = switch (method) {
            case "PUT", "PATCH" -> pick(VALUES);
            case "POST" -> pick(BATCHES);
            default -> "";
        };
        var lines = new ArrayList<>(List.of(method + " " + path + " HTTP/1.1", "Host: memory", "Connection: close",
                "Authorization: Bearer " + token,
                "Content-Length: " + body.getBytes(StandardCharsets.UTF_8).length));
        for (int n = random.nextInt(3); n > 0; n--) {
            lines.add(pick(NAMES) + ": " + pick(VALUES));
        }
        return String.join("\r\n", lines) + "\r\n\r\n" + body;
    }

    private static String answer(TestGateway gateway, String request) throws IOException {
        var address = gateway.address();
        try (var socket = new Socket(address.getAddress(), address.getPort())) {
            socket.setSoTimeout(60_000);
            socket.getOutputStream().write(request.getBytes(StandardCharsets.UTF_8));
            return new String(socket.getInputStream().readAllBytes(), StandardCharsets.UTF_8)
                    .replaceFirst("^HTTP/1.1 100 Continue\r\n\r\n", "");
        }
    }

    private <T> T pick(List<T> from) {
        return from.get(random.nextInt(from.size()));
    }
}
