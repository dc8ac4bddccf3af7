package io.claudeflow.swarm.neural;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.fasterxml.jackson.databind.JsonNode;
import io.claudeflow.swarm.kit.bus.Json;
import io.claudeflow.swarm.mesh.environment.MeshPorts;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The page in a headless Chromium, by the WebDriver protocol. */
@Tag("thorough")
class BrowserIT {
    private static final Pattern STARTED = Pattern.compile("successfully on port (\\d+)");

    @Test
    void theBrowserHasTheServersAnswersAndAsksNoOtherHost(@TempDir Path folder) throws Exception {
        assumeTrue(new ProcessBuilder("sh", "-c", "command -v chromedriver").start().waitFor() == 0,
                "there is no chromedriver on the PATH");
        var driver = new ProcessBuilder("chromedriver", "--port=0").redirectError(ProcessBuilder.Redirect.DISCARD)
                .start();
        try (var service = new TestService(folder)) {
            var sessions = "http://127.0.0.1:" + driver.inputReader()
                    .lines()
                    .flatMap(line -> STARTED.matcher(line).results())
                    .findFirst()
                    .orElseThrow()
                    .group(1) + "/session";
            var flags = List.of("--headless", "--no-sandbox", "--disable-gpu", "--disable-background-networking",
                    "--disable-component-update", "--no-proxy-server", "--window-size=1000,1150",
                    "--host-resolver-rules=MAP * ~NOTFOUND, EXCLUDE " + service.host);
            var session = sessions + "/"
                    + post(sessions,
                            Map.of("capabilities",
                                    Map.of("alwaysMatch", Map.of("goog:chromeOptions", Map.of("args", flags)))))
                            .path("sessionId")
                            .asText();
            for (var model : List.of("optimization-v1", "pattern-recognition-v1", "prediction-v1")) {
                post(session + "/url", Map.of("url", "about:blank"));
                post(session + "/url", Map.of("url", "http://" + service.host + ":" + MeshPorts.NEURAL
                        + "/browser#token=" + TestService.PERSON + "&model=" + model));
                Awaitility.await()
                        .atMost(Duration.ofMinutes(1))
                        .untilAsserted(() -> assertEquals("Version 1 of " + model + ".",
                                value(session, "document.getElementById('status').textContent")));
                var difference = value(session, "document.getElementById('difference').textContent");
                System.out.println(model + " differs by " + difference);
                assertEquals(0, Double.parseDouble(difference), 1e-5);
                assertEquals(service.host, value(session,
                        "[...new Set(performance.getEntriesByType('resource').map(one => new URL(one.name).hostname))].join()"));
            }
        } finally {
            driver.descendants().forEach(ProcessHandle::destroy);
            driver.destroy();
        }
    }

    private static String value(String session, String expression) throws IOException, InterruptedException {
        return post(session + "/execute/sync", Map.of("script", "return " + expression, "args", List.of())).asText();
    }

    private static JsonNode post(String url, Object body) throws IOException, InterruptedException {
        try (var client = HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build()) {
            var answer = client.send(HttpRequest.newBuilder(URI.create(url))
                    .timeout(Duration.ofMinutes(2))
                    .POST(HttpRequest.BodyPublishers.ofByteArray(Json.MAPPER.writeValueAsBytes(body)))
                    .build(), HttpResponse.BodyHandlers.ofString());
            return new TestService.Answer(answer.statusCode(), answer.body()).ok().path("value");
        }
    }
}
