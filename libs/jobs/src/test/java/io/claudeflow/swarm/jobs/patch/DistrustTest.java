package io.claudeflow.swarm.jobs.patch;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import io.claudeflow.swarm.client.kube.KubeObject;
import io.claudeflow.swarm.kit.error.ErrorCode;
import io.claudeflow.swarm.kit.error.SwarmException;
import org.junit.jupiter.api.Test;

class DistrustTest {
    private static Distrust ofPromptWhoseReadingFails(ErrorCode code) throws InterruptedException {
        var task = JsonNodeFactory.instance.objectNode();
        task.putObject("metadata").put("name", "t");
        task.putObject("spec").put("executor", "llm");
        task.putObject("status").putArray("data").addObject().put("kind", "changes");
        return Distrust.ofEnded(new KubeObject(task), () -> {
            throw new SwarmException(code, "the cause");
        });
    }

    @Test
    void aPatchThatCannotBeReadIsNotTrusted() {
        var failure = assertThrows(SwarmException.class, () -> ofPromptWhoseReadingFails(ErrorCode.UNAVAILABLE));

        assertEquals("t has completed, but its patch could not be examined: the cause", failure.getMessage());
    }

    @Test
    void stepsThatContradictEachOtherDoNotFailTheWait() throws InterruptedException {
        assertEquals(Distrust.NONE, ofPromptWhoseReadingFails(ErrorCode.INVALID));
    }
}
