package io.claudeflow.swarm.neural;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.claudeflow.swarm.mesh.neural.Tensor;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The Open Inference Protocol, with right and wrong input. */
@SuppressWarnings("NullAway.Init")
class ProtocolIT {
    private static TestService service;

    @BeforeAll
    static void start(@TempDir Path folder) {
        service = new TestService(folder);
        service.post("/v1/models/twice/versions", TestService.times(2)).ok();
    }

    @AfterAll
    static void stop() {
        service.close();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
            'x'    | 'z'          | inputs: lacks 'x'; the model takes [x FP32[-1, 2]]
            FP32   | INT8         | inputs[0].datatype: is INT8; the model takes FP32
            [1, 2] | [2]          | inputs[0].shape: is [2]; the model takes [-1, 2]
            [1, 2] | [999999999, 2] | inputs[0].data: has 2 elements; its shape needs 1999999998
            [1, 1] | [1, 'NaN']   | inputs[0].data[1]: is
            [1, 1] | [1, 1e39]    | inputs[0].data[1]: is 1.0E39, which is no finite FP32
            [1, 1] | [[1, 1], []] | rows of different lengths
            """)
    void refusalsNameFieldAndLimit(String right, String wrong, String words) {
        service.post("/v2/models/twice/infer", ModelsIT.ONES.replace(right, wrong)).refused(400, words);
    }

    @Test
    void aLongBodyIsRefused() {
        service.post("/v2/models/twice/infer", new byte[(64 << 20) + 1]).refused(413, "allowed are 67108864");
        service.post("/v1/forecasts", new byte[(4 << 20) + 1]).refused(413, "allowed are 4194304");
    }

    @Test
    void grpcAnswersOnTheSamePort() {
        assertArrayEquals(new float[]{2, 6}, grpc(TestService.PERSON, 1, 3).outputs().getFirst().floats());
        assertEquals("INVALID_ARGUMENT", grpc(TestService.PERSON, 1, Float.NaN).status());
        assertEquals("UNAUTHENTICATED", grpc("forged", 1, 3).status());
        assertTrue(service.get("/metrics").text().contains("route=\"/inference.GRPCInferenceService/ModelInfer\""));
    }

    private static GrpcInference grpc(String token, float... row) {
        return GrpcInference.of(service, token, "twice", Tensor.of("x", row, 1, 2));
    }

    /** {@code -Dneural.requests=100000} for a long run, which prints the resident memory on Linux. */
    @Test
    void generatedRequestsAreAnsweredOrRefused() throws IOException {
        var bodies = List.of(Map.entry("/v2/models/twice/infer", ModelsIT.ONES),
                Map.entry("/v1/forecasts", "{'series': [1, 2, 3, 4, 5, 6, 7, 8, 9], 'horizon': 2, 'quantiles': [0.5]}"),
                Map.entry("/v1/patterns", "{'series': [1, 2, 3, 1, 2, 3, 1, 2, 3, 1, 2, 3, 1, 2, 3, 1, 2, 3]}"),
                Map.entry("/v1/assignments",
                        "{'tasks': [{'name': 'a', 'size': 2}], 'agents': [{'name': 'b', 'load': 1}]}"));
        var values = List.of("null", "0", "-1", "7", "0.25", "1e15", "1e-320", "1e999", "4294967297", "true", "''",
                "'BOOL'", "'name'", "[]", "[[1], 2]", "{}", "NaN", "");
        var parts = List.of(Pattern.compile("'\\w+'|[\\d.]+"), Pattern.compile("\\[[^\\[\\]]*]"),
                Pattern.compile("\\{[^{}]*}"));
        var random = new Random(1);
        var statuses = new TreeMap<Integer, Integer>();
        for (int n = 1; n <= Integer.getInteger("neural.requests", 2_000); n++) {
            var request = bodies.get(n % bodies.size());
            var body = parts.get(random.nextInt(parts.size()))
                    .matcher(request.getValue())
                    .replaceAll(
                            part -> random.nextInt(5) == 0 ? values.get(random.nextInt(values.size())) : part.group());
            var answer = service.post(request.getKey(), body);
            assertTrue(answer.status() == 200 || answer.status() / 100 == 4 && answer.json().has("code"),
                    body + answer);
            statuses.merge(answer.status(), 1, Integer::sum);
            if (n % 20_000 == 0) {
                System.out.println(statuses + " "
                        + Files.readAllLines(Path.of("/proc/self/status"))
                                .stream()
                                .filter(line -> line.startsWith("VmRSS"))
                                .toList());
            }
        }
        assertTrue(statuses.keySet().containsAll(Set.of(200, 400)), statuses::toString);
    }

    /** {@code -Dneural.files=1000} for a long run. */
    @Test
    void damagedFilesAreRefusedOrRun() throws IOException {
        var whole = Files.readAllBytes(BundledModelsTest.FOLDER.resolve("pattern-v1.onnx"));
        var random = new Random(1);
        int refused = 0;
        for (int n = 0; n < Integer.getInteger("neural.files", 100); n++) {
            var file = Arrays.copyOf(whole, n % 5 == 0 ? random.nextInt(1, whole.length) : whole.length);
            // The graph lies at both ends, the weights between them.
            file[Math.floorMod(n % 5 == 1 ? random.nextInt() : random.nextInt(-80, 260),
                    file.length)] ^= (byte) (1 << random.nextInt(8));
            var answer = service.post("/v1/models/damaged/versions?type=prediction", file);
            if (answer.status() == 200) {
                answer = service.post("/v1/forecasts",
                        "{'model': 'damaged', 'series': [1, 2, 3, 4, 5, 6, 7, 9], 'horizon': 1}");
            }
            assertTrue(answer.status() == 200 || answer.status() == 422, n + ": " + answer);
            refused += answer.status() == 422 ? 1 : 0;
        }
        System.out.println(refused + " damaged files refused");
        assertTrue(refused > 20);
    }
}
