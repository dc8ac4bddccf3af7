package io.claudeflow.swarm.jobs.original;

import static io.claudeflow.swarm.jobs.original.TaskFilesTest.run;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.claudeflow.swarm.kit.error.SwarmException;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.time.Instant;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ReturnedDocumentsTest {
    private final Path folder;

    ReturnedDocumentsTest(@TempDir Path state) {
        folder = state.resolve("returned");
    }

    private ReturnedDocuments afterDays(int days) {
        return new ReturnedDocuments(folder, () -> Instant.now().plus(Duration.ofDays(days)));
    }

    private static InputStream content(String text) {
        return new ByteArrayInputStream(text.getBytes(StandardCharsets.UTF_8));
    }

    private long storedFiles() throws IOException {
        try (var files = Files.list(folder)) {
            return files.count();
        }
    }

    @Test
    void aDocumentIsPrivateAndStaysForThirtyDays() throws IOException {
        var run = run("a.txt", "invoice");
        assertTrue(afterDays(0).find(run).isEmpty());

        afterDays(0).add(run, content("invoice"));

        assertEquals("rwx------", PosixFilePermissions.toString(Files.getPosixFilePermissions(folder)));
        assertEquals("invoice", afterDays(29).find(run).orElseThrow().file().text("a.txt", 100));
        assertTrue(afterDays(31).find(run).isEmpty());
        assertEquals(0, storedFiles());
    }

    @Test
    void anotherContentIsRefusedAndNotKept() throws IOException {
        var refusal = assertThrows(SwarmException.class,
                () -> afterDays(0).add(run("a.txt", "invoice"), content("letter")));

        assertEquals("This file is not the one that the row was read from. Choose the unchanged file a.txt.",
                refusal.getMessage());
        assertEquals(0, storedFiles());
    }

    @Test
    void aDigestThatIsAPathNamesNoFile() throws IOException {
        Files.createDirectories(folder);
        Files.writeString(folder.resolveSibling("other"), "not a document");
        var run = run("a.txt").put("content", "../other");

        assertTrue(afterDays(0).find(run).isEmpty());
        assertThrows(SwarmException.class, () -> afterDays(0).add(run, content("")));
    }
}
