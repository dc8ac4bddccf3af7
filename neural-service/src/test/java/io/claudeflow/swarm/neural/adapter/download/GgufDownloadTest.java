package io.claudeflow.swarm.neural.adapter.download;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.claudeflow.swarm.kit.config.Settings;
import io.claudeflow.swarm.kit.outbound.Outbound;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class GgufDownloadTest {
    private static final ModelHub HUB = ModelHub.from(Settings.of(Map.of()));

    @Test
    void aModelIsFetchedOnceAndAnythingElseIsRefusedWithTheFix(@TempDir Path folder) throws IOException {
        var source = folder.resolve("source.gguf");
        var file = Files.createDirectory(folder.resolve("data")).resolve("model.gguf");
        var download = new GgufDownload(source.toString(), file, Outbound.DIRECT, HUB);
        Files.writeString(source, "<html>");
        assertFalse(download.fetch());
        assertTrue(download.progress().contains("it is not a GGUF file. Set llm.model"), download.progress());
        Files.writeString(source, "GGUF" + "x".repeat(2_500_000));
        assertTrue(download.fetch());
        assertTrue(download.progress().endsWith(": 2 of 2 MB"), download.progress());
        assertEquals(-1, Files.mismatch(source, file));
        Files.delete(source);
        assertTrue(download.fetch());
        assertFalse(new GgufDownload(source + ".other", file, Outbound.DIRECT, HUB).fetch());
    }
}
