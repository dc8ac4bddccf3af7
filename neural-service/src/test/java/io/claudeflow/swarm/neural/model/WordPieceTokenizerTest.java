package io.claudeflow.swarm.neural.model;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.Arrays;
import java.util.List;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class WordPieceTokenizerTest {
    private static final List<String> TOKENS = List.of("[UNK]", "[CLS]", "[SEP]", "cafe", "run", "##n", "##ning", "!",
            "$", "中");
    private final WordPieceTokenizer tokenizer = new WordPieceTokenizer(String.join("\r\n", TOKENS));

    @ParameterizedTest
    @CsvSource({"CAFÉ running!, cafe run ##ning !", "run$中中, run $ 中 中", "runx\u00a0ru\u200bn, [UNK] run"})
    void wordsBecomeTheirLongestPieces(String text, String pieces) {
        assertEquals("[CLS] " + pieces + " [SEP]",
                Arrays.stream(tokenizer.encode(text))
                        .mapToObj(id -> TOKENS.get((int) id))
                        .collect(Collectors.joining(" ")));
    }

    @Test
    void aLongTextIsCut() {
        assertEquals(256, tokenizer.encode("running ".repeat(500)).length);
    }
}
