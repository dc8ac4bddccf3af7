package io.claudeflow.swarm.client.task;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import io.claudeflow.swarm.api.v1alpha1.task.Interruption;
import io.claudeflow.swarm.client.http.Json;
import io.claudeflow.swarm.client.kube.KubeObject;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** Later releases have to understand the labels and annotations of a stored job, so the golden file is never changed. */
class StoredAnnotationsTest {
    private final KubeObject task = new KubeObject(
            Json.read(Files.readAllBytes(Path.of("src/test/resources/golden/interrupted-part-1.json"))));

    StoredAnnotationsTest() throws IOException {}

    @Test
    void anInterruptionIsRecognisedAndLifted() {
        var patch = JsonNodeFactory.instance.objectNode();

        Interrupted.lift(task, patch);

        assertTrue(Interrupted.is(task));
        assertEquals(Instant.parse("2027-01-05T12:00:00Z"),
                Instant.parse(task.map("metadata.annotations").getOrDefault(Interruption.TIME, "")));
        assertEquals("{\"suspend\":false}", patch.path("spec").toString());
        assertEquals(2, patch.at("/metadata/annotations").size());
    }

    @Test
    void aLaterChangeOfTheSpecOutdatesTheInterruption() {
        task.json().withObject("/metadata").put("generation", 3);

        assertFalse(Interrupted.is(task));
    }

    @Test
    void aWaiterCountsUntilItsTime() {
        var key = "waiting.swarm.claudeflow.io/4711-9f3a1c07";
        assertEquals(List.of(key), Waiters.keys(task));
        assertTrue(Interrupted.isAwaited(task));

        task.json().withObject("/metadata/annotations").put(key, "2020-01-01T00:00:00Z");

        assertFalse(Interrupted.isAwaited(task));
    }

    @Test
    void theJobItsPartAndItsSourceAreRead() {
        assertEquals(Optional.of("extract"), Jobs.kind(task));
        assertEquals(Optional.of(new TablePart("extract-k7f2q", 2, 10)), TablePart.of(task));
        assertEquals(Optional.of("/home/me/invoices and 2 more"), JobSource.of(task));
    }
}
