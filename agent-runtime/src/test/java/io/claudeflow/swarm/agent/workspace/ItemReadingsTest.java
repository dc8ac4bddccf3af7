package io.claudeflow.swarm.agent.workspace;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import io.claudeflow.swarm.agent.artifact.ArchiveClient;
import io.claudeflow.swarm.agent.artifact.ArtifactStore;
import io.claudeflow.swarm.agent.output.RunOutput;
import io.claudeflow.swarm.documents.KeptReadings.Reading;
import io.claudeflow.swarm.kit.error.ErrorCode;
import io.claudeflow.swarm.kit.error.SwarmException;
import io.claudeflow.swarm.kit.text.SecretMask;
import io.claudeflow.swarm.workspace.files.FileVersion;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class ItemReadingsTest {
    private static final FileVersion FILE = FileVersion.of(new byte[]{1});
    private static final Reading READING = new Reading(List.of(), List.of("a warning"), "Total correct-horse");

    private final RunOutput output = new RunOutput(_ -> {});
    private final Map<String, byte[]> kept = new HashMap<>();
    private final ArtifactStore memory = (path, content, _) -> {
        var key = path.substring(path.lastIndexOf('/') + 1);
        if (content != null) {
            kept.put(key, content);
        }
        return kept.containsKey(key)
                ? Future.succeededFuture(kept.get(key))
                : Future.failedFuture(new SwarmException(ErrorCode.NOT_FOUND, "missing"));
    };

    private ItemReadings readings(ArtifactStore store, String task, boolean fresh) {
        return new ItemReadings(new ArchiveClient(store, () -> true, output), task, fresh, output);
    }

    @Test
    void anotherTaskFindsTheReadingOfTheSameContentAndName() {
        readings(memory, "may", false).keep("a.docx", FILE, READING);
        var later = readings(memory, "june", false);

        assertEquals(Optional.empty(), later.find("a.docx", FileVersion.of(new byte[]{2})));
        assertEquals(Optional.empty(), later.find("a.html", FILE));
        assertFalse(later.hasFound());
        assertEquals(Optional.of(READING), later.find("a.docx", FILE));
        assertEquals(Optional.empty(), readings(memory, "june", true).find("a.docx", FILE), "a fresh step reads again");
    }

    @Test
    void aTextWithASecretIsNotKept() {
        output.mask(new SecretMask(Map.of("PIN", "correct-horse")));

        readings(memory, "may", false).keep("", FILE, READING);

        assertEquals(Map.of(), kept);
    }

    @Test
    void aDamagedEntryAndAMissingOrSilentMemoryCostOnlyTime() {
        readings(memory, "may", false).keep("", FILE, READING);
        kept.replaceAll((_, _) -> "[".getBytes(StandardCharsets.UTF_8));
        assertEquals(Optional.empty(), readings(memory, "may", false).find("", FILE));

        readings(ArtifactStore.NONE, "may", false).keep("", FILE, READING);
        assertEquals(Optional.empty(), readings(ArtifactStore.NONE, "may", false).find("", FILE));

        readings((_, _, _) -> Promise.<byte[]>promise().future(), "may", false).keep("", FILE, READING);
    }
}
