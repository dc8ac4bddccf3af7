package io.claudeflow.swarm.agent.environment;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.claudeflow.swarm.kit.text.Sha256;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class BorrowedTest {
    @Test
    void theFirstFormatIsReadByItsNameAlone(@TempDir Path data) throws IOException {
        var json = Files.readString(Path.of("src/test/resources/golden/borrowed-1.json"));
        var name = Sha256.hex(json);
        Files.writeString(Files.createDirectory(data.resolve("borrowed")).resolve(name + ".json"), json);
        assertEquals(name, Borrowed.read(data, name).orElseThrow().store(data));
        assertEquals(Optional.empty(), Borrowed.read(data, "../borrowed/" + name));
    }
}
