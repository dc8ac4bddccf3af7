package io.claudeflow.swarm.workspace.files;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

class ConfinedFileTest {
    @Test
    @EnabledOnOs(OS.LINUX)
    void aFolderThatBecomesALinkAfterItWasCheckedIsNotFollowed(@TempDir Path work, @TempDir Path outside)
            throws IOException {
        Files.writeString(outside.resolve("key"), "secret");
        var file = new ConfinedFile(new Folder(work), "a/key");
        file.write(new byte[6]);
        var version = file.version();
        Files.move(work.resolve("a"), work.resolve("b"));
        Files.createSymbolicLink(work.resolve("a"), outside);
        assertThrows(IOException.class, version::bytes);
    }

    @Test
    void aLogThatGrowsCanBeSaved(@TempDir Path work) throws IOException {
        var log = Files.writeString(work.resolve("log"), "one");
        var version = new ConfinedFile(new Folder(work), "log").version();
        Files.writeString(log, " two", StandardOpenOption.APPEND);
        var saved = new ByteArrayOutputStream();
        version.copyTo(saved);
        assertEquals("one", saved.toString(StandardCharsets.UTF_8));
    }
}
