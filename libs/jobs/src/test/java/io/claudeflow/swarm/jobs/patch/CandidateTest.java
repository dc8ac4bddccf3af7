package io.claudeflow.swarm.jobs.patch;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import org.junit.jupiter.api.Test;

class CandidateTest {
    private static String line(String phase, String check, String message, String answer, boolean changedNoFile) {
        return new Candidate("c", "a", phase, check, message, 0, 0, 0, "$ ls", List.of(), "", "",
                new Candidate.Turn("", answer, "", "", "", changedNoFile, 0, false)).line();
    }

    @Test
    void theLastCommandIsShownOnlyWhileTheCandidateWorks() {
        assertEquals("c: Running: $ ls", line("Running", "", "", "", false));
        assertEquals("c: Running", line("Running", "", "", "Done.", false));
        assertEquals("c: check passed", line("Completed", "passed", "", "", false));
        assertEquals("c: Cancelled", line("Cancelled", "", "", "", false));
    }

    @Test
    void theFailureOfTheCheckIsNotShownForACandidateWithoutAChange() {
        assertEquals("c: changed no file", line("Failed", "failed", "exit code 1", "No.", true));
        assertEquals("c: check failed: exit code 1", line("Failed", "failed", "exit code 1", "Done.", false));
    }
}
