package io.claudeflow.swarm.neural;

import static org.junit.jupiter.api.Assertions.assertAll;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertLinesMatch;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.claudeflow.swarm.kit.error.SwarmException;
import io.claudeflow.swarm.mesh.environment.MeshPorts;
import io.claudeflow.swarm.mesh.neural.DeclaredModel;
import io.claudeflow.swarm.mesh.neural.NeuralCommand;
import io.claudeflow.swarm.mesh.neural.NeuralReply;
import io.claudeflow.swarm.mesh.neural.Tensor;
import io.claudeflow.swarm.neural.adapter.onnx.GraphBuilder;
import io.claudeflow.swarm.neural.adapter.onnx.v1.Onnx;
import io.claudeflow.swarm.neural.model.Signature;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfEnvironmentVariable;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** With a model that has BERT's signature, and looks each token up in a table. */
class EmbeddingsIT {

    /** ONNX's numbers of element types. */
    private static final int INT32 = 6;
    private static final int INT64 = 7;
    private static final String VOCABULARY = "[UNK]\n[CLS]\n[SEP]\ndoctor\nphysician\nsoup\n";
    /** Knows German words, adds no special tokens, and was saved with a truncation and a padding that are not the model's. */
    private static final String TOKENIZER = """
            {'truncation': {'max_length': 2, 'strategy': 'LongestFirst', 'stride': 0},
             'padding': {'strategy': {'Fixed': 9}, 'direction': 'Right', 'pad_id': 3, 'pad_type_id': 0, 'pad_token': 'Arzt'},
             'pre_tokenizer': {'type': 'Whitespace'},
             'model': {'type': 'WordLevel', 'unk_token': '?', 'vocab': {'?': 0, 'Arzt': 3, 'Suppe': 5}}}""";
    /** Two values for each token of the vocabulary. */
    private static final float[] TABLE = {0, 0, 0, 0, 0, 0, 1, 0, 0.8f, 0.6f, 0, 1};

    @TempDir
    private Path folder = Path.of("");

    /** {@code need_model_clients} of .ci/programs installs the clients. */
    @Test
    @EnabledIfEnvironmentVariable(named = "SWARM_TEST_MODEL_CLIENTS", matches = ".+")
    void theStandardClientsWorkWithTheirDefaults() throws Exception {
        try (var service = new TestService(folder, model("words", INT64, VOCABULARY))) {
            service.post("/v1/models/twice/versions", TestService.times(2)).ok();
            service.post("/v1/models/lower/versions", TestModel.lowerCase()).ok();
            assertAll(Stream.of("tritonclient.http", "tritonclient.grpc", "kserve", "openai").map(module -> () -> {
                var client = new ProcessBuilder(System.getenv("SWARM_TEST_MODEL_CLIENTS"), "src/test/python/clients.py",
                        service.host + ":" + MeshPorts.NEURAL, TestService.PERSON, module).redirectErrorStream(true)
                        .start();
                var said = new String(client.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
                assertEquals(0, client.waitFor(), module + ": " + said);
            }));
        }
    }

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

    /** Puts a file beside a model. JSON may have single quotes. */
    private static DeclaredModel with(DeclaredModel model, String name, String content) throws IOException {
        var file = Path.of(model.path()).resolveSibling(name);
        Files.createDirectories(file.getParent());
        Files.writeString(file, content.replace('\'', '"'));
        return model;
    }

    private static String embedded(TestService service, String model, String text) {
        var answer = service.post("/v1/embeddings", Map.of("model", model, "input", text)).ok();
        return answer.at("/data/0/embedding") + " of " + answer.at("/usage/total_tokens");
    }

    @Test
    void theFilesBesideAModelSayHowItReadsAndPools() throws IOException {
        var own = with(model("own", INT64, VOCABULARY), "tokenizer.json", TOKENIZER);
        var brief = with(model("brief", INT64, VOCABULARY), "sentence_bert_config.json", "{'max_seq_length': 8}");
        var first = with(with(model("first", INT64, VOCABULARY), "tokenizer.json", TOKENIZER), "1_Pooling/config.json",
                "{'pooling_mode_cls_token': true, 'pooling_mode_mean_tokens': false}");
        var inner = Files.createDirectory(Path.of(first.path()).resolveSibling("onnx")).resolve("model.onnx");
        first = DeclaredModel.of("first", "embedding", Files.move(Path.of(first.path()), inner).toString());

        try (var service = new TestService(folder, own, brief, first)) {
            assertEquals("[0.0,1.0] of 3", embedded(service, "own", "Suppe Suppe Suppe"));
            assertEquals("[0.0,1.0] of 8", embedded(service, "brief", "soup ".repeat(6) + "doctor"));
            assertEquals("[1.0,0.0] of 2", embedded(service, "first", "Arzt Suppe"));
        }
    }

    @Test
    void filesThatWouldGiveWrongVectorsAreRefused() throws IOException {
        var bare = model("a", INT64, VOCABULARY);
        Files.delete(Path.of(bare.path()).resolveSibling("vocab.txt"));
        try (var service = new TestService(folder)) {
            var problems = service.declare(bare, with(model("b", INT64, VOCABULARY), "tokenizer.json", "<html>"),
                    with(model("c", INT64, VOCABULARY), "1_Pooling/config.json", "{'pooling_mode': 'max'}"),
                    with(model("d", INT64, VOCABULARY), "2_Dense/config.json", "{'out_features': 1}"),
                    with(model("e", INT64, VOCABULARY), "sentence_bert_config.json", "{'max_seq_length': 1}"),
                    with(model("f", INT64, VOCABULARY), "sentence_bert_config.json", "[]"));

            assertLinesMatch(Stream.of("model a .* needs its tokenizer.json or vocab.txt .*",
                    "model b .* tokenizer.json cannot be read: .*", "model c .* asks for \\[max].*",
                    "model d .* need the layer in 2_Dense .*", "model e .* max_seq_length .* is 1, .*",
                    "model f .*/sentence_bert_config.json is no JSON object .*"), problems.lines());
        }
    }

    /** The first volume has a vocab.txt and no settings; the second has a tokenizer.json and pools by the first token. */
    @ParameterizedTest
    @CsvSource({"vocab-txt, Physician, '[0.8,0.6] of 3'", "tokenizer-json, Arzt Suppe, '[1.0,0.0] of 2'"})
    void storedModelsServeWithoutTheirSource(String volume, String text, String answer) throws IOException {
        var golden = Path.of("src/test/resources/golden", volume);
        try (var files = Files.walk(golden)) {
            for (var file : files.skip(1).toList()) {
                Files.copy(file, folder.resolve(golden.relativize(file)));
            }
        }
        try (var service = new TestService(folder, DeclaredModel.of("words", "embedding", "/words/model.onnx"))) {
            assertEquals(answer, embedded(service, "words", text));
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
