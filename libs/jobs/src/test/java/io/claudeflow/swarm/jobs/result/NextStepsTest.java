package io.claudeflow.swarm.jobs.result;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.claudeflow.swarm.jobs.patch.Candidate;
import io.claudeflow.swarm.mesh.codes.TaskCodes;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;

class NextStepsTest {
    private static List<String> after(Set<String> codes, String message) {
        return after(codes, message, 0);
    }

    private static List<String> after(Set<String> codes, String message, long patchBytes) {
        return NextSteps.afterFailedVote("t", "", codes,
                List.of(new Candidate("candidate/0", "a", "Failed", "", message, patchBytes, 0, 0, "", List.of(), "",
                        "",
                        new Candidate.Turn("", "", "", "", "", false, 0, false))));
    }

    @Test
    void aRefusedKeyIsKnownByItsCodeOrByTheReleasedSentence() {
        var advice = after(Set.of(TaskCodes.KEY_REFUSED), "any words");

        assertNotEquals(advice, after(Set.of(), "any words"));
        assertEquals(advice, after(Set.of(), "the call of the model ended with status 401: no"));
    }

    @Test
    void theAdviceSaysWhatARetryWithoutOptionsDoesWithStoredPatches() {
        var advice = after(Set.of(), "any words", 12);

        assertTrue(advice.get(1).contains("--repairs"), advice::toString);
        assertEquals("Without one of these options, the stored patches are only checked again.", advice.getLast());
        assertEquals(advice.subList(0, 2), after(Set.of(), "any words", 0));
    }
}
