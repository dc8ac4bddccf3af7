package io.claudeflow.swarm.local.process;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.claudeflow.swarm.kit.error.SwarmException;
import io.claudeflow.swarm.kit.process.SearchPath;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ProcessGroupTest {
    /** As on a full disk. A Redis that went on would keep its port, so that no later start of its pod could succeed. */
    @Test
    void aProcessThatCannotBeRecordedIsEnded(@TempDir Path folder) throws IOException {
        var seconds = "47.11";
        var spec = new ProcessGroup.Spec(List.of("/bin/sleep", seconds), Map.of(), folder, null);
        var record = Files.createDirectory(folder.resolve("pid"));

        assertThrows(SwarmException.class, () -> ProcessGroup.start(spec, SearchPath.parse("/usr/bin:/bin"), record));

        assertEquals(List.of(),
                ProcessHandle.current()
                        .children()
                        .filter(child -> child.info().commandLine().orElse("").endsWith(seconds))
                        .toList());
    }
}
