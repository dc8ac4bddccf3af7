package io.claudeflow.swarm.agent.workspace;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.claudeflow.swarm.agent.artifact.ArchiveClient;
import io.claudeflow.swarm.agent.artifact.ArtifactStore;
import io.claudeflow.swarm.agent.output.RunOutput;
import io.claudeflow.swarm.kit.error.ErrorCode;
import io.claudeflow.swarm.kit.error.SwarmException;
import io.vertx.core.Future;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class KeptAnswersTest {
    private final List<String> asked = new ArrayList<>();
    /** A key that begins with a letter has itself as its result. */
    private final ArtifactStore memory = (path, _, _) -> {
        var key = path.substring(path.lastIndexOf('/') + 1);
        asked.add(key);
        return Character.isLetter(key.charAt(0))
                ? Future.succeededFuture(
                        "{\"result\": \"%s\", \"warnings\": []}".formatted(key).getBytes(StandardCharsets.UTF_8))
                : Future.failedFuture(new SwarmException(ErrorCode.NOT_FOUND, "missing"));
    };
    private final KeptAnswers answers = new KeptAnswers(new ArchiveClient(memory, () -> true, new RunOutput(_ -> {})),
            "name",
            kept -> !kept.result().equals("cut"));

    @Test
    void theFirstUsableResultCountsAndEachKeyIsAskedForOnce() throws IOException {
        answers.prefetch(List.of("1", "cut", "1", "old", "older"));

        assertEquals(Optional.empty(), answers.first(List.of("1")));
        assertEquals("old", answers.first(List.of("1", "cut", "old", "older")).orElseThrow().result());
        assertEquals(List.of("1", "cut", "old", "older"), asked);
    }

    @Test
    void theLastOfManyKeysIsFound() throws IOException {
        var keys = IntStream.rangeClosed(0, 100).mapToObj(at -> at < 100 ? String.valueOf(at) : "last").toList();

        assertEquals("last", answers.first(keys).orElseThrow().result());
        assertEquals(keys, asked);
    }
}
