package io.claudeflow.swarm.neural.adapter.onnx;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.claudeflow.swarm.kit.error.SwarmException;
import io.claudeflow.swarm.neural.model.NeuralCodes;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class CharacterListTest {
    @TempDir
    private Path folder = Path.of("");

    @Test
    void theClassesAreTheBlankTheListedCharactersAndTheSpace() throws IOException {
        var file = Files.writeString(folder.resolve("inference.yml"), """
                Hpi:
                  shapes: &id001
                  - - 1
                  again: *id001
                PostProcess:
                  name: CTCLabelDecode
                  character_dict:
                  - ''''
                  - \\
                  - '~'
                  - '0'
                  - N
                  - y
                  - \u3000
                  - 🚲
                """);

        assertEquals(List.of("", "'", "\\", "~", "0", "N", "y", " ", "🚲", " "), CharacterList.read(file));
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "PostProcess: {name: DBPostProcess}", "a: [b"})
    void anotherFileIsRefused(String text) throws IOException {
        var file = Files.writeString(folder.resolve("inference.yml"), text);

        assertEquals(NeuralCodes.INVALID_MODEL,
                assertThrows(SwarmException.class, () -> CharacterList.read(file)).code());
    }
}
