package io.claudeflow.swarm.kit.process;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ProcessRecordTest {
    @TempDir
    Path folder;

    /** Otherwise a cluster with a copied data directory would kill the processes of the original. */
    @Test
    void aCopyNamesNoProcessAndAMovedRecordDoes() throws IOException {
        var file = folder.resolve("pid");
        ProcessRecord.write(file, ProcessHandle.current());
        assertEquals(ProcessHandle.current().pid(), ProcessRecord.read(file).orElseThrow().pid());
        var copy = Files.copy(file, folder.resolve("copy"));
        assertTrue(ProcessRecord.read(copy).isEmpty());
        Files.delete(file);
        assertTrue(ProcessRecord.read(copy).isPresent());
    }

    @Test
    void oneOfTheReleaseBeforeIsRead() throws IOException {
        var file = Files.writeString(folder.resolve("pid"), "7 2026-01-01T00:00:00Z\n");
        assertEquals(7, ProcessRecord.read(file).orElseThrow().pid());
    }
}
