package io.claudeflow.swarm.agent.workspace;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.claudeflow.swarm.kit.text.SecretMask;
import io.claudeflow.swarm.workspace.files.Changes;
import io.claudeflow.swarm.workspace.files.FileVersion;
import io.claudeflow.swarm.workspace.files.ZipFiles;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import org.junit.jupiter.api.Test;

class ReviewTextTest {
    private final Changes changes = new Changes();

    private void create(String path, String text) {
        changes.after().put(path, FileVersion.of(text.getBytes(StandardCharsets.UTF_8)));
    }

    private Optional<String> text() throws IOException {
        return ReviewText.in(ReviewText.archive(changes, new SecretMask(Map.of("KEY", "swordfish"))));
    }

    @Test
    void theArchiveOfAShortPatchHasOnlyItsChanges() throws IOException {
        create("f", "short\n");

        assertEquals(Set.of("b/f"), ReviewText.archive(changes, SecretMask.NONE).keySet());
    }

    @Test
    void aLongPatchIsStoredWithoutSecretsAndBinaryContent() throws IOException {
        var noise = new byte[100_000];
        new Random(1).nextBytes(noise);
        changes.after().put("a.png", FileVersion.of(noise));
        create("settings", "key = swordfish\n");

        var text = text().orElseThrow();

        assertTrue(text.contains("0 bytes before, and 100000 after") && text.contains("+key = ***"), text);
        assertFalse(text.contains("literal"), text);
    }

    @Test
    void aTextBeyondTheLimitIsNotStored() throws IOException {
        for (var name : Set.of("a", "b", "c")) {
            create(name, "x".repeat(3 << 20));
        }

        assertEquals(Optional.empty(), text());
    }

    @Test
    void aStoredArchiveGivesItsTextAndItsChanges() throws IOException {
        var archive = ZipFiles.read(Path.of("src/test/resources/golden/changes-with-review-1.zip"));

        assertTrue(ReviewText.in(archive).orElseThrow().endsWith("+line 4000\n"));
        assertEquals(Set.of("table.txt"), Changes.of(archive).paths());
    }
}
