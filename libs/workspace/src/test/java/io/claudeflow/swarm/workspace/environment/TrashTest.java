package io.claudeflow.swarm.workspace.environment;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class TrashTest {
    @Test
    void whatAKilledProcessHasLeftIsDeleted(@TempDir Path data) throws IOException {
        Files.createDirectories(data.resolve("trash/left/work"));

        new Trash(data).empty();

        assertEquals(List.of(), FileTrees.children(data.resolve("trash")));
    }

    @Test
    void aFullTrashTakesNoFurtherFolder(@TempDir Path data) throws IOException {
        var step = Files.createDirectories(data.resolve("step"));
        try (var one = new MachineLock(data, "trash 1"); var two = new MachineLock(data, "trash 2")) {
            var _ = one.acquire(MachineLock.Mode.ALONE, () -> false) & two.acquire(MachineLock.Mode.ALONE, () -> false);
            var waiting = List.of(Files.createDirectories(data.resolve("trash/1")),
                    Files.createDirectories(data.resolve("trash/2")));

            new Trash(data).discard(step);

            assertFalse(Files.exists(step));
            assertEquals(waiting, FileTrees.children(data.resolve("trash")));
        }
    }
}
