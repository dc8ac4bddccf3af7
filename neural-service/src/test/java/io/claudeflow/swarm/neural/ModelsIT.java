package io.claudeflow.swarm.neural;

import static io.claudeflow.swarm.neural.TestService.times;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertLinesMatch;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.claudeflow.swarm.mesh.neural.DeclaredModel;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ModelsIT {
    static final String ONES = "{'inputs': [{'name': 'x', 'datatype': 'FP32', 'shape': [1, 2], 'data': [1, 1]}]}";

    @TempDir
    private Path folder = Path.of("");

    private DeclaredModel file(String name, byte[] content) throws IOException {
        return DeclaredModel.of(name, "", Files.write(Files.createTempFile(folder, "", ".onnx"), content).toString());
    }

    private static int factor(TestService service, String model) {
        return service.post("/v2/models/" + model + "/infer", ONES).ok().at("/outputs/0/data/0").asInt();
    }

    @Test
    void aModelThatFailsIsNamedWithPathAndCauseAndTheOthersServe() throws IOException {
        var good = file("good", times(2));
        try (var service = new TestService(folder)) {
            var problems = service.declare(good, DeclaredModel.of("a", "", "s3://bucket/none"),
                    file("b", new byte[]{1, 2}), DeclaredModel.of("c", "optimization", good.path()),
                    new DeclaredModel("d", "", good.path(), "0".repeat(64), 0, Set.of()),
                    DeclaredModel.of("e", "", "model.onnx"), DeclaredModel.of("f", "", ""),
                    DeclaredModel.of("g", "", "s3://bucket/../x"));

            assertLinesMatch(Stream.of(
                    "model a from s3://bucket/none: there is no readable file .*/s3/bucket/none; put it there.*",
                    "model b from /.*: ONNX Runtime cannot load it: .*",
                    "model c .* type optimization needs .*", "model d .* its sha256 is .*",
                    "model e .* has to begin with .*", "model f has no path.*", "model g .* without '..'"),
                    problems.lines());
            assertEquals(2, factor(service, "good"));
            service.post("/v2/models/b/infer", ONES).refused(409, "cannot load it");
            assertTrue(service.get("/metrics")
                    .text()
                    .lines()
                    .anyMatch(line -> line.startsWith("swarm_neural_inference_duration_count{")
                            && line.contains("model=\"good\"") && line.contains("version=\"1\"")
                            && line.contains("wasm-simd")));
        }
    }

    @Test
    void aNewPathReplacesTheOldVersionOnlyIfItLoadsAndNoRequestFailsMeanwhile() throws IOException {
        try (var service = new TestService(folder, file("m", times(2)))) {
            var caller = CompletableFuture.supplyAsync(() -> IntStream.generate(() -> factor(service, "m"))
                    .filter(factor -> factor != 2)
                    .findFirst()
                    .orElseThrow());
            assertNotEquals("", service.declare(file("m", new byte[0])));
            assertEquals(2, factor(service, "m"));
            assertEquals("", service.declare(file("m", times(3))));
            assertEquals(3, caller.join());
        }
    }

    @Test
    void sharesAndRollbacksOutliveARestartWithoutTheSource() throws IOException {
        var model = file("m", times(1));
        try (var service = new TestService(folder, model)) {
            service.post("/v1/models/m/rollback", "").refused(409, "no version before 1");
            service.post("/v1/models/m/versions", times(2)).ok();
            service.post("/v1/models/m/versions?percent=20", times(2)).refused(409, "roll it back");
            service.post("/v1/models/m/versions?percent=20", times(3)).ok();
        }
        Files.delete(Path.of(model.path()));
        try (var service = new TestService(folder, model)) {
            assertEquals(2.2, IntStream.range(0, 400).map(_ -> factor(service, "m")).average().orElseThrow(), 0.12);
            service.post("/v1/models/m/rollback", "").ok();
            assertEquals(2, factor(service, "m"));
            service.post("/v1/models/m/rollback", "").ok();
            assertEquals(1, factor(service, "m"));
            assertEquals(3, factor(service, "m/versions/3"));
        }
    }

    @Test
    void aRollbackSkipsVersionsThatWereTakenBack() throws IOException {
        try (var service = new TestService(folder, file("m", times(1)))) {
            for (int factor : List.of(2, 3)) {
                service.post("/v1/models/m/versions", times(factor)).ok();
                service.post("/v1/models/m/rollback", "").ok();
                assertEquals(1, factor(service, "m"));
            }
        }
    }

    @Test
    void anAgentGetsNeitherTheNameNorTheVersionsOfAnotherModel() throws IOException {
        try (var service = new TestService(folder, own("secret", "ada"), file("swarm-load", times(2)))) {
            service.post("/v1/models/pushed/versions", times(3)).ok();

            var problems = service.declare(own("secret", "bob"), own("pushed", "bob"), own("prediction-v1", "bob"));

            assertEquals(3, problems.lines().filter(line -> line.contains("has this name")).count(), problems);
            service.send("GET", "/v2/models/secret", TestService.agent("bob"), "").refused(404, "no model");
            assertEquals(3, factor(service, "pushed"));
            assertEquals(192, service.get("/v2/models/swarm-load").ok().at("/inputs/0/shape/1").asInt(),
                    "the built-in one is back");
        }
    }

    @Test
    void aModelThatHasMovedFromAnAgentToTheClusterMayChangeItsPath() throws IOException {
        var own = own("m", "ada");
        try (var service = new TestService(folder, own)) {
            assertEquals("", service.declare(DeclaredModel.of("m", "", own.path())));
            Awaitility.await().until(() -> !Files.readString(folder.resolve("models/m/versions.json")).contains("ada"));

            assertEquals("", service.declare(file("m", times(3))));
            assertEquals(3, factor(service, "m"));
        }
    }

    @Test
    void aPushDoesNotTakeOverTheVersionsOfAFormerAgent() throws IOException {
        try (var service = new TestService(folder, own("secret", "ada"))) {
            service.declare();

            service.post("/v1/models/secret/versions", times(3)).refused(409, "swarm model delete secret");
        }
    }

    private DeclaredModel own(String name, String agent) throws IOException {
        return new DeclaredModel(name, "", file(name, times(2)).path(), "", 0, Set.of(agent));
    }

    @Test
    void tenVersionsAreKeptWithTheOneThatServes() {
        try (var service = new TestService(folder)) {
            IntStream.rangeClosed(1, 13)
                    .forEach(factor -> service.post("/v1/models/m/versions?percent=0", times(factor)).ok());
            assertEquals(1, factor(service, "m"));
            assertEquals(10, Objects.requireNonNull(folder.resolve("models/m/files").toFile().list()).length);
            service.send("DELETE", "/v1/models/m", TestService.PERSON, "").ok();
            service.get("/v2/models/m").refused(404, "no model 'm'");
        }
    }

    @Test
    void onlyItsAgentUsesAnAgentsModelAndOnlyPeopleChangeModels() {
        try (var service = new TestService(folder,
                new DeclaredModel("own", "prediction", "s3://models/task-predictor-v2", "", 0, Set.of("ada")))) {
            var forecast = Map.of("series", new double[8], "horizon", 1);
            assertEquals("own",
                    service.send("POST", "/v1/forecasts", TestService.agent("ada"), forecast)
                            .ok()
                            .path("model")
                            .asText());
            assertEquals("prediction-v1",
                    service.send("POST", "/v1/forecasts", TestService.agent("bob"), forecast)
                            .ok()
                            .path("model")
                            .asText());
            for (var path : List.of("/v1/models/own", "/v2/models/own", "/v1/models/own/versions/1/file")) {
                service.send("GET", path, TestService.agent("bob"), "").refused(404, "no model 'own'");
                service.send("GET", path, "forged", "").refused(401, "");
            }
            service.send("POST", "/v1/models/own/versions", TestService.agent("ada"), times(1))
                    .refused(403, "only people");
            service.declare();
            service.get("/v2/models/own").refused(404, "no model 'own'");
        }
    }

    @Test
    void aDamagedHistoryIsNamedAndNotOverwritten() throws IOException {
        var model = file("m", times(2));
        var history = Files.writeString(Files.createDirectories(folder.resolve("models/m")).resolve("versions.json"),
                "{");
        try (var service = new TestService(folder)) {
            assertTrue(service.declare(model).endsWith("swarm model delete m"));
            assertEquals("{", Files.readString(history));
            service.send("DELETE", "/v1/models/m", TestService.PERSON, "").ok();
            assertEquals(2, factor(service, "m"));
        }
    }
}
