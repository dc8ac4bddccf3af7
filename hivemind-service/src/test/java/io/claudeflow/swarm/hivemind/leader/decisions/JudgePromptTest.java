package io.claudeflow.swarm.hivemind.leader.decisions;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.claudeflow.swarm.mesh.hivemind.StepKey;
import io.claudeflow.swarm.mesh.hivemind.TaskSpec;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class JudgePromptTest {
    private static final TaskSpec TASK = TaskSpec.shell("think");

    @Test
    void judgesReviewsAndTheCoordinatorShareOnlyTheTierOfTheirTask() {
        Map.of("{\"flex\":true,\"setup\":\"make\"}", "{\"flex\":true}", "{\"flex\":false}", "", "{\"setup\":\"make\"}",
                "", "", "")
                .forEach((fields, shared) -> {
                    var task = TASK.toBuilder().agentFields(fields).build();
                    assertEquals(shared,
                            JudgePrompt.of(task, List.of("a", "b"), "a", Duration.ofMinutes(1)).agentFields());
                    assertEquals(shared, task.at(StepKey.REVIEW + "1").agentFields());
                    assertEquals(shared, task.at(StepKey.COORDINATOR).agentFields());
                });
    }

    @Test
    void theAnswersAreNumberedAndALongOneIsCut() {
        var answers = List.of("short", "x".repeat(70_000));

        assertTrue(JudgePrompt.cutsText(TASK, answers));
        assertEquals(Map.of("task", "think", "answer 1", "short", "answer 2", "x".repeat(66_666) + JudgePrompt.CUT),
                JudgePrompt.of(TASK, answers, "a", Duration.ofMinutes(1)).parameters());
    }

    @Test
    void anAnswerThatEndsLikeACutOneIsNotCut() {
        assertFalse(JudgePrompt.cutsText(TASK, List.of("short", "whole" + JudgePrompt.CUT)));
    }
}
