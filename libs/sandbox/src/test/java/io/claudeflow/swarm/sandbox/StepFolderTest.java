package io.claudeflow.swarm.sandbox;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.claudeflow.swarm.workspace.environment.Layout;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.UUID;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class StepFolderTest {
    @Test
    void theFolderOfAKilledStepIsDeletedButNoneThatAScriptHasMade(@TempDir Path workspace) throws IOException {
        var left = StepFolder.create(workspace, "fix-abc", 1, Layout.PLAIN, "");
        var kept = Files.createDirectory(workspace.resolve("backup-1-20260101"));

        StepFolder.removeStale(workspace);
        StepFolder.removeStaleLinks(workspace);

        assertEquals(List.of(false, true), List.of(Files.exists(left.root()), Files.exists(kept)));
    }

    @Test
    void theLinksOfAKilledAgentAreRemovedAndThoseOfAnotherStay(@TempDir Path folder) throws IOException {
        var own = link(Files.createDirectories(folder.resolve("own/step")));
        var dangling = link(folder.resolve("deleted"));
        var foreign = link(Files.createDirectories(folder.resolve("other/step")));
        try {
            StepFolder.removeStaleLinks(folder.resolve("own"));

            assertEquals(List.of(foreign), Stream.of(own, dangling, foreign).filter(Files::isSymbolicLink).toList());
        } finally {
            Files.deleteIfExists(foreign);
        }
    }

    private static Path link(Path target) throws IOException {
        return Files.createSymbolicLink(Path.of("/tmp", "swarm-" + UUID.randomUUID().toString().substring(0, 13)),
                target);
    }
}
