package io.claudeflow.swarm.neural;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertLinesMatch;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.claudeflow.swarm.kit.error.SwarmException;
import io.claudeflow.swarm.mesh.neural.DeclaredModel;
import io.claudeflow.swarm.mesh.neural.NeuralCommand;
import io.claudeflow.swarm.mesh.neural.NeuralReply;
import io.claudeflow.swarm.mesh.neural.Tensor;
import io.claudeflow.swarm.neural.adapter.onnx.GraphBuilder;
import io.claudeflow.swarm.neural.adapter.onnx.v1.Onnx;
import io.claudeflow.swarm.neural.model.Signature;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** With a model that has BERT's signature, and looks each token up in a table. */
class EmbeddingsIT {

    /** ONNX's numbers of element types. */
    private static final int INT32 = 6;
    private static final int INT64 = 7;
    private static final String VOCABULARY = "[UNK]\n[CLS]\n[SEP]\ndoctor\nphysician\nsoup\n";
    /** Two values for each token of the vocabulary. */
    private static final float[] TABLE = {0, 0, 0, 0, 0, 0, 1, 0, 0.8f, 0.6f, 0, 1};

    @TempDir
    private Path folder = Path.of("");

    private DeclaredModel model(String name, int idType, String vocabulary) throws IOException {
        var graph = new GraphBuilder();
        var table = graph.constant(Tensor.of("table", TABLE, TABLE.length / 2, 2));
        graph.output("tokens", graph.apply("Gather", table, graph.input("input_ids", Signature.ANY, Signature.ANY)),
                Signature.ANY, Signature.ANY, 2);
        var model = Onnx.Model.parseFrom(graph.build()).toBuilder();
        var ids = model.getGraphBuilder()
                .getInputBuilder(0)
                .getTypeBuilder()
                .getTensorTypeBuilder()
                .setElemType(idType);
        var vectors = model.getGraphBuilder().getOutputBuilder(0).getTypeBuilder().getTensorTypeBuilder();
        Stream.of(ids, vectors).forEach(type -> type.getShapeBuilder().getDimBuilder(1).setDimParam("length"));

        var files = Files.createTempDirectory(folder, name);
        Files.writeString(files.resolve("vocab.txt"), vocabulary);
        return DeclaredModel.of(name, "embedding",
                Files.write(files.resolve("model.onnx"), model.build().toByteArray()).toString());
    }

    private static float[] vector(TestService service, String text) {
        return ((NeuralReply.Embeddings) service.ask(new NeuralCommand.Embed(null, List.of(text)))).vectors()
                .getFirst();
    }

    @Test
    void aTextIsTheMeanOfItsTokensOverHttpAndTheBus() throws IOException {
        try (var service = new TestService(folder, model("words", INT64, VOCABULARY))) {
            float half = (float) Math.sqrt(0.5);
            assertArrayEquals(new float[]{half, half}, vector(service, "Doctor soup"), 1e-6f);

            var answer = service.post("/v1/embeddings", "{'input': ['soup', 'physician']}").ok();
            assertEquals("words", answer.path("model").asText());
            assertEquals(0.8, answer.at("/data/1/embedding/0").asDouble(), 1e-6);
            assertEquals(6, answer.at("/usage/total_tokens").asInt());
        }
    }

    @Test
    void rerankingScoresEachTextByItsClosestTokens() throws IOException {
        try (var service = new TestService(folder, model("words", INT64, VOCABULARY))) {
            var texts = List.of("soup", "soup physician", "", "soup soup doctor", "physician", "doctor");

            var scores = ((NeuralReply.Relevance) service.ask(new NeuralCommand.Rerank(null, "doctor", texts)))
                    .scores();

            assertEquals(List.of(5, 80, 5, 100, 80, 100),
                    scores.stream().map(score -> Math.round(100 * score)).toList());
            var refused = assertThrows(SwarmException.class,
                    () -> service.ask(new NeuralCommand.Rerank(null, "x".repeat(65_537), texts)));
            assertTrue(String.valueOf(refused.getMessage()).startsWith("query: has 65537 characters"),
                    refused::getMessage);
        }
    }

    @Test
    void aVersionThatCouldEmbedNothingIsReportedAndDoesNotTakeOver() throws IOException {
        try (var service = new TestService(folder, model("words", INT64, VOCABULARY))) {
            var problems = service.declare(model("words", INT64, "<html>Not found</html>"),
                    model("narrow", INT32, VOCABULARY));

            assertLinesMatch(Stream.of("model narrow .* needs the INT64 inputs of BERT .*",
                    "model words .*vocab.txt lacks \\[CLS].*"), problems.lines());
            assertArrayEquals(new float[]{0, 1}, vector(service, "soup"), 1e-6f);
        }
    }
}
