package io.claudeflow.swarm.neural.adapter.onnx;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import ai.djl.util.Utils;
import io.claudeflow.swarm.neural.model.EmbeddingSettings;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The tokenizer of a model that has only a vocab.txt. */
class DjlTokenizerTest {
    private static final String BERT = "[UNK] [CLS] [SEP] cafe run ##n ##ning ! $ 中 🐝";

    @TempDir
    private Path folder = Path.of("");

    private String tokens(String vocabulary, String text) throws IOException {
        var tokens = List.of(vocabulary.split(" "));
        var file = Files.writeString(folder.resolve("vocabulary"), String.join("\r\n", tokens));
        try (var tokenizer = new DjlTokenizer(file, EmbeddingSettings.DEFAULT)) {
            return Arrays.stream(tokenizer.encode(text))
                    .mapToObj(id -> tokens.get((int) id))
                    .collect(Collectors.joining(" "));
        }
    }

    @ParameterizedTest
    @CsvSource({"CAFÉ running!, cafe run ##ning !", "run$中中, run $ 中 中", "runx\u00a0ru\u200bn, [UNK] run"})
    void wordsBecomeTheirLongestPieces(String text, String pieces) throws IOException {
        assertEquals("[CLS] " + pieces + " [SEP]", tokens(BERT, text));
    }

    @Test
    void aLongTextIsCut() throws IOException {
        assertEquals(256, tokens(BERT, "running ".repeat(500)).split(" ").length);
    }

    @Test
    void aVocabularyWithCapitalsKeepsCaseAndAccents() throws IOException {
        assertEquals("[CLS] Café cafe [SEP]", tokens(BERT + " A Café", "Café cafe"));
    }

    @Test
    void mpnetHasItsOwnSpecialTokens() throws IOException {
        assertEquals("<s> run [UNK] </s>", tokens("<s> <pad> </s> <unk> " + BERT, "run away"));
    }

    @Test
    void halfOfASurrogatePairDoesNotSpoilTheText() throws IOException {
        assertEquals("[CLS] 🐝 run [SEP]", tokens(BERT, "🐝 run" + Character.MIN_HIGH_SURROGATE));
    }

    @Test
    void nothingIsDownloadedOrLeftBehind() throws IOException {
        tokens(BERT, "run");

        assertTrue(Utils.isOfflineMode());
        assertTrue(Utils.getEngineCacheDir().startsWith(System.getProperty("java.io.tmpdir")));
        assertTrue(Files.notExists(Utils.getEngineCacheDir()));
    }
}
