package io.claudeflow.swarm.neural.adapter.onnx;

import ai.djl.huggingface.tokenizers.HuggingFaceTokenizer;
import io.claudeflow.swarm.kit.error.SwarmException;
import io.claudeflow.swarm.neural.model.EmbeddingSettings;
import io.claudeflow.swarm.neural.model.Engine;
import io.claudeflow.swarm.neural.model.NeuralCodes;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.regex.Pattern;

/** Hugging Face's tokenizer, through DJL. */
final class DjlTokenizer implements Engine.Tokenizer {
    /** JSON can hold half of a surrogate pair. The native code would then misread the whole text. */
    private static final Pattern LONE_SURROGATE = Pattern.compile("\\p{Cs}");

    private final HuggingFaceTokenizer tokenizer;

    /** Throws InvalidModel. */
    DjlTokenizer(Path file, EmbeddingSettings settings) {
        Djl.loadTokenizers();
        var most = String.valueOf(settings.mostTokens());
        // The truncation and padding in the file are those of its last use, and not those of the model.
        var options = Map.of("truncation", "true", "padding", "false", "stride", "0", "maxLength", most,
                "modelMaxLength", most);
        try {
            var content = Files.readAllBytes(file);
            tokenizer = HuggingFaceTokenizer.newInstance(new ByteArrayInputStream(switch (settings.vocabulary()) {
                case TOKENIZER_JSON -> content;
                case VOCAB_TXT -> WordPieceVocabulary.tokenizerJson(new String(content, StandardCharsets.UTF_8));
            }), options);
        } catch (SwarmException e) {
            throw e;
        } catch (IOException | RuntimeException e) {
            throw new SwarmException(NeuralCodes.INVALID_MODEL, "the model's " + settings.vocabulary().file()
                    + " cannot be read: " + OnnxSession.reason(e) + "; use the file of the model's export", e);
        }
    }

    @Override
    public long[] encode(String text) {
        try {
            return tokenizer.encode(LONE_SURROGATE.matcher(text).replaceAll("\ufffd")).getIds();
        } catch (RuntimeException e) {
            throw new SwarmException(NeuralCodes.INFERENCE_FAILED,
                    "the model's tokenizer fails on this text: " + OnnxSession.reason(e), e);
        }
    }

    @Override
    public void close() {
        tokenizer.close();
    }
}
