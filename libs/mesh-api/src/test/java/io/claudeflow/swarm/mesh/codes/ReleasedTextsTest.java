package io.claudeflow.swarm.mesh.codes;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.claudeflow.swarm.kit.bus.Json;
import io.claudeflow.swarm.mesh.hivemind.TaskOutput;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The texts in this test are those that releases have written, so they never change. */
class ReleasedTextsTest {
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            AgentsBusy           | 2 of 2 matching agents are busy, 4th in line
            WaitingForService    | 0 of 3 steps have ended; a step waits for the swarm's model gateway: it is away
            KeyRefused           | the call of the model ended with status 401: no
            KeyRefused           | no; check the key in llm.secretRef, and store the right one
            CheckLacksDependency | no candidate has run; the check names something hidden or missing, and consensus.stopIfMissing is set
            PullRequestConflicts | the pull request conflicts with its base main
            """)
    void aReleasedMessageGetsItsCode(String code, String message) {
        assertEquals(Set.of(code), ReleasedTexts.taskCodes(List.of(), message));
    }

    @Test
    void aReportedCodeNeedsNoMessage() {
        assertEquals(Set.of("Later"), ReleasedTexts.taskCodes(List.of("Later"), "any words"));
    }

    @Test
    void theOtherReleasedSentencesAreRecognised() {
        assertTrue(ReleasedTexts.saysWaitingForService("waits for the swarm's shared memory: it is away"));
        assertTrue(ReleasedTexts.saysAgentIsDraining("the agent is draining"));
        assertTrue(ReleasedTexts
                .saysSwarmWasRestored("the swarm was restored from a backup, and the task may have run since"));
        assertTrue(ReleasedTexts.saysSwarmBudgetIsSpent("the swarm's budget of 5 tokens is spent"));
        assertTrue(ReleasedTexts.saysPromptWasCut("the model got 40 % of its prompt, because"));
        assertTrue(ReleasedTexts.saysFindingWasRepeated("found the same"));
    }

    @Test
    void theOutputOfAnOlderHivemindHasNoCodes() {
        assertEquals(TaskOutput.NONE, Json.read("{\"warnings\":[],\"data\":[]}", TaskOutput.class));
    }
}
