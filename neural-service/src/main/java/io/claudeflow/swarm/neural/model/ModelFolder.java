package io.claudeflow.swarm.neural.model;

import io.claudeflow.swarm.kit.error.SwarmException;
import io.claudeflow.swarm.neural.model.EmbeddingSettings.Pooling;
import io.claudeflow.swarm.neural.model.EmbeddingSettings.Vocabulary;
import io.claudeflow.swarm.neural.port.ModelSource;
import java.io.FileNotFoundException;
import java.io.IOException;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.stream.Stream;

/** The files that were exported with the model at a path. Those of an embedding model are named as sentence-transformers names them. */
record ModelFolder(ModelSource source, String path) {
    private static final String FILE_NAME = "/[^/?]*(?=\\?|$)";
    private static final int MIN_TOKENS = 8;

    interface Reader<T> {
        T read(String path) throws IOException;
    }

    /** The path of a file with weights. Throws InvalidModel if the location leaves the model's folder. */
    String weights(String location) {
        var name = location.replaceFirst("^\\./", "");
        if (Stream.of(name.split("[/\\\\]", -1)).anyMatch(part -> part.isEmpty() || part.equals(".."))) {
            throw new SwarmException(NeuralCodes.INVALID_MODEL, "its weights are in '" + location
                    + "', which is not in the model's folder; export it with its weights beside it");
        }
        return sibling(FILE_NAME, path.startsWith("https://")
                ? URLEncoder.encode(name, StandardCharsets.UTF_8).replace("+", "%20").replace("%2F", "/")
                : name);
    }

    /** Reads a file beside the model, or one folder above if the model's folder is {@code onnx}. Empty if there is none. */
    <T> Optional<T> find(String name, Reader<T> reader) throws IOException {
        for (var candidate : Stream.of(sibling(FILE_NAME, name), sibling("(/onnx)?" + FILE_NAME, name))
                .distinct()
                .toList()) {
            try {
                return Optional.of(reader.read(candidate));
            } catch (FileNotFoundException _) {
                // The next place may have it.
            }
        }
        return Optional.empty();
    }

    private String sibling(String replaced, String name) {
        return path.replaceFirst(replaced, Matcher.quoteReplacement("/" + name));
    }

    /** Throws InvalidModel if the files ask for vectors that this service does not compute. */
    EmbeddingSettings settings(Vocabulary vocabulary) throws IOException {
        if (!json("2_Dense/config.json").isEmpty()) {
            throw new SwarmException(NeuralCodes.INVALID_MODEL, "its vectors need the layer in 2_Dense after pooling, "
                    + "which is not served; choose a model without one");
        }
        return new EmbeddingSettings(vocabulary, mostTokens(), pooling());
    }

    private int mostTokens() throws IOException {
        var given = json("sentence_bert_config.json").get("max_seq_length");
        if (given == null) {
            return EmbeddingSettings.DEFAULT.mostTokens();
        }
        if (given instanceof Integer most && most >= MIN_TOKENS) {
            return most;
        }
        throw new SwarmException(NeuralCodes.INVALID_MODEL,
                "max_seq_length in its sentence_bert_config.json is " + given
                        + ", and has to be a whole number from " + MIN_TOKENS);
    }

    private Pooling pooling() throws IOException {
        var config = json("1_Pooling/config.json");
        // sentence-transformers writes either the mode's name, or a flag for each mode.
        var modes = config.entrySet()
                .stream()
                .filter(entry -> entry.getKey().startsWith("pooling_mode") && !Boolean.FALSE.equals(entry.getValue()))
                .map(entry -> entry.getKey().equals("pooling_mode") ? String.valueOf(entry.getValue()) : entry.getKey())
                .sorted()
                .toList();
        if (modes.isEmpty() || List.of("mean", "pooling_mode_mean_tokens").containsAll(modes)) {
            return Pooling.MEAN;
        }
        if (List.of("cls", "pooling_mode_cls_token").containsAll(modes)) {
            return Pooling.FIRST_TOKEN;
        }
        throw new SwarmException(NeuralCodes.INVALID_MODEL, "its 1_Pooling/config.json asks for " + modes
                + "; choose a model that takes the mean of its tokens, or its first token");
    }

    private Map<String, Object> json(String name) throws IOException {
        return find(name, source::json).orElse(Map.of());
    }
}
