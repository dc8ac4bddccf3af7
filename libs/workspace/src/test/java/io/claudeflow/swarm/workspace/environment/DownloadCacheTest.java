package io.claudeflow.swarm.workspace.environment;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.claudeflow.swarm.workspace.files.FileVersion;
import io.claudeflow.swarm.workspace.files.Folder;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class DownloadCacheTest {
    private static final String WHEEL = "home/.cache/pip/wheel";

    private static void save(Path machine, String key, int kilobytes) throws IOException {
        var step = Files.createTempDirectory(machine, "");
        new Folder(step).write(WHEEL, FileVersion.of(new byte[kilobytes << 10]));
        new DownloadCache(machine, key, step, 100 << 10).save();
    }

    private static Path restored(Path machine, String key) throws IOException {
        var step = Files.createTempDirectory(machine, "");
        new DownloadCache(machine, key, step, 100 << 10).restore();
        return step.resolve(WHEEL);
    }

    @Test
    void aStepChangesOnlyItsOwnCopy(@TempDir Path machine) throws IOException {
        save(machine, "a", 8);
        Files.writeString(restored(machine, "a"), "changed");
        assertEquals(8 << 10, Files.size(restored(machine, "a")));
        assertFalse(Files.exists(restored(machine, "b")));
    }

    @Test
    void itStaysWithinItsLimit(@TempDir Path machine) throws IOException {
        save(machine, "a", 60);
        save(machine, "b", 60);
        assertThrows(IOException.class, () -> save(machine, "c", 101));
        assertEquals(List.of(false, true, false), List.of(Files.exists(restored(machine, "a")),
                Files.exists(restored(machine, "b")), Files.exists(restored(machine, "c"))));
    }

    @Test
    void aLinkToAnotherFolderIsNotSaved(@TempDir Path machine, @TempDir Path step) throws IOException {
        new Folder(machine).write(WHEEL, FileVersion.of(new byte[1]));
        Files.createSymbolicLink(step.resolve("home"), machine.resolve("home"));
        assertThrows(IOException.class, new DownloadCache(machine, "a", step, 1 << 20)::save);
    }
}
