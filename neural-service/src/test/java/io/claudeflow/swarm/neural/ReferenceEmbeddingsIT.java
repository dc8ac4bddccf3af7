package io.claudeflow.swarm.neural;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.claudeflow.swarm.kit.bus.Json;
import io.claudeflow.swarm.mesh.neural.DeclaredModel;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.condition.EnabledIfEnvironmentVariable;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Compares vectors with those of sentence-transformers. {@code SWARM_TEST_EXPORTS} names the folder of export_references.py. */
@Tag("thorough")
@EnabledIfEnvironmentVariable(named = "SWARM_TEST_EXPORTS", matches = ".+")
class ReferenceEmbeddingsIT {
    @TempDir
    private Path folder = Path.of("");

    private record Reference(List<String> texts, List<double[]> vectors) {}

    /** Without its tokenizer.json, a model is read by its vocab.txt, like one that was stored with that file alone. */
    @ParameterizedTest
    @CsvSource({"paraphrase-multilingual-MiniLM-L12-v2, tokenizer.json", "all-mpnet-base-v2, tokenizer.json",
        "all-mpnet-base-v2, vocab.txt"})
    void vectorsEqualTheReference(String name, String vocabulary) throws IOException {
        var export = Path.of(System.getenv("SWARM_TEST_EXPORTS"), name).toAbsolutePath();
        var reference = Json.MAPPER.readValue(export.resolve("reference.json").toFile(), Reference.class);
        var files = Files.createDirectory(folder.resolve("export"));
        for (var file : List.of("onnx", "1_Pooling", "sentence_bert_config.json", vocabulary)) {
            Files.createSymbolicLink(files.resolve(file), export.resolve(file));
        }

        try (var service = new TestService(folder)) {
            assertEquals("", service.declare(DeclaredModel.of("m", "embedding", files + "/onnx/model.onnx")));
            var answer = service.post("/v1/embeddings?timeout=5m", Map.of("input", reference.texts())).ok();

            double difference = 0;
            double cosine = 1;
            for (int text = 0; text < reference.texts().size(); text++) {
                var wanted = reference.vectors().get(text);
                var got = Json.MAPPER.treeToValue(answer.at("/data/" + text + "/embedding"), double[].class);
                assertArrayEquals(wanted, got, 1e-4, reference.texts().get(text));
                cosine = Math.min(cosine, IntStream.range(0, got.length).mapToDouble(at -> wanted[at] * got[at]).sum());
                difference = IntStream.range(0, got.length)
                        .mapToDouble(at -> Math.abs(wanted[at] - got[at]))
                        .reduce(difference, Math::max);
            }
            System.out.printf("%s by %s: largest difference %.1e, least cosine %.7f%n", name, vocabulary, difference,
                    cosine);
            assertEquals(1, cosine, 1e-5);
        }
    }
}
