package io.claudeflow.swarm.neural;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class TrainingIT {
    private static final String MODEL = "/v1/models/prediction-v1";
    private static final Path GOLDEN = Path.of("src/test/resources/golden/volume-1");
    /** The logistic map, which no linear model can follow. */
    private static final double[] CHAOS = Stream.iterate(0.3, x -> 3.9 * x * (1 - x))
            .limit(2_000)
            .mapToDouble(x -> x)
            .toArray();

    @TempDir
    private Path folder = Path.of("");

    private static JsonNode ended(TestService service, String model) {
        return Awaitility.await()
                .atMost(Duration.ofMinutes(2))
                .until(() -> service.get(model).ok(), now -> !now.at("/training/state").asText().equals("Running"));
    }

    private static void train(TestService service, String model, int epochs) {
        service.post(model + "/training", Map.of("series", CHAOS, "window", 4, "horizon", 1, "epochs", epochs)).ok();
    }

    @Test
    void aVersionServesOnlyIfItIsBetterOnHeldOutData() {
        try (var service = new TestService(folder)) {
            train(service, MODEL, 30);
            var network = ended(service, MODEL);
            assertEquals("Promoted", network.at("/training/state").asText(), network::toString);
            assertEquals(network.at("/training/comparison"), network.at("/versions/1/comparison"));

            train(service, MODEL, 0);
            var ridge = ended(service, MODEL);
            assertEquals("Rejected", ridge.at("/training/state").asText());
            assertEquals(network.path("versions"), ridge.path("versions"));
            assertTrue(ridge.at("/training/comparison/error").asDouble() > 3
                    * ridge.at("/training/comparison/servingError").asDouble(), ridge::toString);
        }
    }

    @Tag("thorough")
    @Test
    void aPauseAndARestartLeadToTheSameFile() {
        try (var service = new TestService(folder)) {
            train(service, MODEL, 120);
            service.post(MODEL + "/training/pause", "").ok();
            assertEquals("Paused", ended(service, MODEL).at("/training/state").asText());
            service.post(MODEL + "/training/resume", "").ok();
            Awaitility.await().until(() -> service.get(MODEL).ok().at("/training/epoch").asInt() > 1);
        }
        try (var service = new TestService(folder)) {
            train(service, "/v1/models/swarm-load", 120);
            assertEquals(ended(service, "/v1/models/swarm-load").requiredAt("/versions/1/sha256"),
                    ended(service, MODEL).at("/versions/1/sha256"));
        }
    }

    @Test
    void outcomesTeachWhoIsGoodAtWhat() {
        var outcomes = IntStream.range(0, 200)
                .mapToObj(n -> Map.of("task", Map.of("type", n % 2 == 0 ? "build" : "review"), "agent",
                        Map.of("name", n % 4 < 2 ? "ada" : "bob"), "seconds", n % 4 == 1 || n % 4 == 2 ? 10 : 60))
                .toList();
        try (var service = new TestService(folder)) {
            service.post("/v1/models/optimization-v1/training", Map.of("outcomes", outcomes)).ok();
            ended(service, "/v1/models/optimization-v1");
            var plan = service.post("/v1/assignments",
                    "{'tasks': [{'name': '1', 'type': 'build'}, {'name': '2', 'type': 'build'}], 'agents': [{'name': 'ada'}, {'name': 'bob'}]}")
                    .ok();
            assertEquals(List.of("bob", "bob"), plan.findValuesAsText("agent"));
            assertEquals(10, plan.at("/assignments/0/seconds").asDouble(), 0.5);
        }
    }

    /** Two pushed versions that share the requests, and a paused training. */
    @Test
    void aVolumeOfFormatOneOpens() throws IOException {
        try (var files = Files.walk(GOLDEN)) {
            for (var file : files.skip(1).toList()) {
                Files.copy(file, folder.resolve(GOLDEN.relativize(file)));
            }
        }
        try (var service = new TestService(folder)) {
            assertEquals(List.of("90", "10"), service.get("/v1/models/m").ok().findValuesAsText("percent"));
            service.post("/v1/models/m/training/resume", "").ok();
            assertEquals("Promoted", ended(service, "/v1/models/m").at("/training/state").asText());
        }
    }
}
