package io.claudeflow.swarm.mesh.agent;

import static org.junit.jupiter.api.Assertions.assertEquals;

import org.junit.jupiter.api.Test;

class ExitMessageTest {
    @Test
    void theCodeCanBeRemovedOrShortened() {
        var message = ExitMessage.of(3, "no such file: x");

        assertEquals("exit code 3: no such file: x", message);
        assertEquals("no such file: x", ExitMessage.withoutCode(message));
        assertEquals("exit 3: no such file: x", ExitMessage.shortened("ended with " + message));
    }

    @Test
    void anExitCodeInTheOutputStays() {
        assertEquals("failed: exit code 3: x", ExitMessage.withoutCode("failed: exit code 3: x"));
        assertEquals("failed: exit code 3: x", ExitMessage.shortened("failed: exit code 3: x"));
    }
}
