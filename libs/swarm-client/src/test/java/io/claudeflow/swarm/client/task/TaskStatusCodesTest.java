package io.claudeflow.swarm.client.task;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import io.claudeflow.swarm.mesh.codes.TaskCodes;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class TaskStatusCodesTest {
    private static TaskStatus status(String phase, String message, String... codes) {
        var json = JsonNodeFactory.instance.objectNode().put("phase", phase).put("message", message);
        Stream.of(codes).forEach(json.putArray("codes")::add);
        return TaskStatus.ofHttp(json);
    }

    @Test
    void aStopForAMissingDependencyIsKnownByItsCodeOrByTheReleasedSentence() {
        assertTrue(status("Failed", "any words", TaskCodes.CHECK_LACKS_DEPENDENCY).stoppedAsMissing());
        assertTrue(status("Failed",
                "no candidate has run; the check names something hidden or missing, and consensus.stopIfMissing is set")
                .stoppedAsMissing());
        assertFalse(status("Failed", "any words").stoppedAsMissing());
    }

    @Test
    void aWaitIsKnownByItsCodeOrByTheReleasedSentence() {
        assertTrue(status("Running", "any words", TaskCodes.WAITING_FOR_SERVICE).waitsForService());
        assertTrue(status("Running", "waits for the swarm's model gateway: it is away").waitsForService());
        assertFalse(status("Running", "any words").waitsForService());
    }
}
