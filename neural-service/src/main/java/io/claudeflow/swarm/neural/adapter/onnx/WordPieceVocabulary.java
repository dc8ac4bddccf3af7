package io.claudeflow.swarm.neural.adapter.onnx;

import io.claudeflow.swarm.kit.bus.Json;
import io.claudeflow.swarm.kit.error.SwarmException;
import io.claudeflow.swarm.neural.model.NeuralCodes;
import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Describes the tokenizer of a model that has only a {@code vocab.txt}, with one token per line. */
final class WordPieceVocabulary {
    /** MPNet's vocabulary is that of BERT behind these tokens. It has [CLS] and [SEP] too, but the model was not trained with them. */
    private static final List<String> MPNET = List.of("<s>", "<pad>", "</s>", "<unk>");
    private static final String UNKNOWN = "[UNK]";

    private WordPieceVocabulary() {}

    /** The content of a {@code tokenizer.json}. Throws InvalidModel if a special token is missing. */
    static byte[] tokenizerJson(String vocabulary) throws IOException {
        var lines = vocabulary.lines().toList();
        var ids = new HashMap<String, Integer>();
        IntStream.range(0, lines.size()).forEach(id -> ids.put(lines.get(id), id));
        boolean mpnet = lines.stream().limit(MPNET.size()).toList().equals(MPNET);
        var first = required(ids, mpnet ? "<s>" : "[CLS]");
        var last = required(ids, mpnet ? "</s>" : "[SEP]");
        var _ = required(ids, UNKNOWN);
        var special = (mpnet
                ? Stream.of("<s>", "<pad>", "</s>", UNKNOWN, "<mask>")
                : Stream.of("[PAD]", UNKNOWN, "[CLS]", "[SEP]", "[MASK]"))
                .filter(ids::containsKey)
                .map(token -> Map.of("id", ids.get(token), "content", token, "special", true, "normalized", false,
                        "single_word", false, "lstrip", false, "rstrip", false))
                .toList();
        return Json.MAPPER.writeValueAsBytes(Map.of("added_tokens", special,
                "normalizer", Map.of("type", "BertNormalizer", "clean_text", true, "handle_chinese_chars", true,
                        "lowercase", !ids.containsKey("A")),
                "pre_tokenizer", Map.of("type", "BertPreTokenizer"),
                "post_processor", Map.of("type", "BertProcessing", "cls", first, "sep", last),
                "model", Map.of("type", "WordPiece", "vocab", ids, "unk_token", UNKNOWN,
                        "continuing_subword_prefix", "##", "max_input_chars_per_word", 100)));
    }

    /** The token and its id. */
    private static List<Object> required(Map<String, Integer> ids, String token) {
        var id = ids.get(token);
        if (id == null) {
            throw new SwarmException(NeuralCodes.INVALID_MODEL,
                    "the model's vocab.txt lacks " + token + "; put its tokenizer.json beside it");
        }
        return List.of(token, id);
    }
}
