package io.claudeflow.swarm.agent.workspace;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.claudeflow.swarm.agent.artifact.ArchiveClient;
import io.claudeflow.swarm.agent.output.RunOutput;
import io.claudeflow.swarm.kit.error.ErrorCode;
import io.claudeflow.swarm.kit.error.SwarmException;
import io.claudeflow.swarm.mesh.hivemind.StepKey;
import io.vertx.core.Future;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The stored output of a check keeps its name and its format. */
class CheckOutputsTest {
    private static final String OUTPUT = "größe.py:1: error: 日本\nFound 1 error\n";

    private final Map<String, byte[]> stored = new HashMap<>();
    private final CheckOutputs outputs = new CheckOutputs("t", new ArchiveClient((path, content, _) -> {
        if (content != null) {
            stored.put(path, content);
        }
        return stored.containsKey(path)
                ? Future.succeededFuture(stored.get(path))
                : Future.failedFuture(new SwarmException(ErrorCode.NOT_FOUND, path));
    }, () -> true, new RunOutput(_ -> {})));

    @ParameterizedTest
    @CsvSource({"check/baseline, checkpoint.output.check.baseline", "check/0, checkpoint.output.check.0.2"})
    void aStoredOutputIsRead(String check, String archive) throws IOException {
        stored.put("/v1/artifacts/t/" + archive + "/1/0",
                Files.readAllBytes(Path.of("src/test/resources/golden/check-output-1.gz")));

        assertEquals(Optional.of(OUTPUT), outputs.read(StepKey.outputOf(check, 2)));
    }

    @Test
    void eachAttemptOfACheckKeepsItsOwnOutput() throws IOException {
        outputs.store(StepKey.outputOf("check/0", 1), OUTPUT);
        outputs.store(StepKey.outputOf("check/0", 2), "another output");

        assertEquals(Optional.of(OUTPUT), outputs.read(StepKey.outputOf("check/0", 1)));
        assertEquals(Optional.empty(), outputs.read(StepKey.outputOf("check/0", 3)));
    }
}
