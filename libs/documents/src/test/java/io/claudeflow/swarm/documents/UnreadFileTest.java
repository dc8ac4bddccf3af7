package io.claudeflow.swarm.documents;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.claudeflow.swarm.workspace.files.FileVersion;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;

class UnreadFileTest {
    @Test
    void theStoredFormatStaysTheSame() throws IOException {
        var golden = Files.readAllBytes(Path.of("src/test/resources/golden/unread-file-1.bin"));

        assertArrayEquals(golden, UnreadFile.of("März/a.pdf", "is encrypted").bytes());
        assertEquals("März/a.pdf is encrypted",
                assertThrows(IOException.class, () -> DocumentKind.of("März/a.pdf", FileVersion.of(golden)))
                        .getMessage());
    }
}
