package io.claudeflow.swarm.neural.adapter.onnx;

import com.fasterxml.jackson.dataformat.yaml.YAMLMapper;
import io.claudeflow.swarm.kit.error.SwarmException;
import io.claudeflow.swarm.neural.model.NeuralCodes;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** Reads the characters of a model from the inference.yml that PaddleOCR exports with the model. */
final class CharacterList {
    private CharacterList() {}

    /** The file lists neither the blank, which is the first class, nor the space, which is the last one. Throws InvalidModel. */
    static List<String> read(Path file) {
        try {
            var listed = new YAMLMapper().readTree(file.toFile()).at("/PostProcess/character_dict");
            if (!listed.isArray() || listed.isEmpty()) {
                throw new SwarmException(NeuralCodes.INVALID_MODEL,
                        "its inference.yml has no list PostProcess.character_dict; use the file of the model's export");
            }
            var classes = new ArrayList<>(List.of(""));
            // The parser takes the ideographic space, which the file does not quote, for an empty value.
            listed.forEach(character -> classes.add(character.asText(" ")));
            classes.add(" ");
            return List.copyOf(classes);
        } catch (IOException e) {
            throw new SwarmException(NeuralCodes.INVALID_MODEL,
                    "its inference.yml is no YAML; use the file of the model's export", e);
        }
    }
}
