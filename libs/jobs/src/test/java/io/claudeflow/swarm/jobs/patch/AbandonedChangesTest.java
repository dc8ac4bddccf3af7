package io.claudeflow.swarm.jobs.patch;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.claudeflow.swarm.workspace.environment.FileTrees;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class AbandonedChangesTest {
    @Test
    void onlyTheOldDownloadsOfChangesAreDeleted(@TempDir Path temporary) throws IOException {
        var own = Files.createDirectory(temporary.resolve("swarm-changes-1"));
        var patch = Files.createFile(temporary.resolve("swarm-fix-abc-1.patch"));
        Files.setLastModifiedTime(patch, FileTime.fromMillis(0));
        Files.setLastModifiedTime(Files.createDirectory(temporary.resolve("swarm-changes-2")), FileTime.fromMillis(0));

        TaskChanges.removeAbandoned(own);

        assertEquals(List.of(own, patch), FileTrees.children(temporary));
    }
}
