package io.claudeflow.swarm.operator.mesh.delivery;

import static io.claudeflow.swarm.operator.TestTasks.assertContains;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import io.claudeflow.swarm.api.v1alpha1.SwarmTask;
import io.claudeflow.swarm.mesh.hivemind.HivemindReply;
import io.claudeflow.swarm.mesh.hivemind.TaskScripts;
import io.claudeflow.swarm.operator.TestTasks;
import io.fabric8.kubernetes.api.model.ObjectMetaBuilder;
import org.junit.jupiter.api.Test;

class DescriptionTest {
    private static final HivemindReply.Evidence NO_EVIDENCE = new HivemindReply.Evidence("", "", "");

    private static String describe(String spec, String status, HivemindReply.Evidence evidence) {
        var task = new SwarmTask();
        task.setMetadata(new ObjectMetaBuilder().withName("fix").withUid("uid").build());
        task.setSpec(TestTasks.spec("task: Fix it., pullRequest: {}", spec));
        task.setStatus(TestTasks.status("pullRequest: {committedAt: '1970-01-01T00:00:07Z'}", status));
        return Description.of(task, evidence);
    }

    @Test
    void itHasTheCheckBeforeAndAfterTheVoteTheWarningsAndTheCost() {
        var description = describe("executor: llm, pullRequest: {issue: 3}, consensus: {check: {task: pytest}}",
                "result: Fixed., decision: {winner: candidate/1}, warnings: [It was cut.], usage: {calls: 4, inputTokens: 12000, outputTokens: 500, cost: 0.012345}",
                new HivemindReply.Evidence("1 failed", "8 passed", "it is the smallest"));

        assertEquals("""
                <!-- swarm: begin -->

                The SwarmTask `fix` has made this patch. No person has reviewed it yet.

                Closes #3

                ### The model's summary

                ```text
                Fixed.
                ```

                ### The check before the patch

                ```text
                1 failed
                ```

                ### The check passes with the patch

                ```text
                $ pytest
                8 passed
                ```

                ### The vote

                ```text
                candidate/1 has won, because it is the smallest.
                ```

                ### Warnings

                ```text
                It was cut.
                ```

                Calls of models: 4. Tokens: 12,000 input, 500 output. Cost: 0.0123.

                <!-- swarm: end uid-7000 -->""", description);
    }

    @Test
    void aPatchWithoutACheckIsCalledUntested() {
        assertEquals("""
                <!-- swarm: begin -->

                The SwarmTask `fix` has made this patch. No person has reviewed it yet.

                **The task has no check, so nothing has tested this patch.**

                <!-- swarm: end uid-7000 -->""", describe("", "", NO_EVIDENCE));
    }

    @Test
    void aCheckThatARetryHasCorrectedIsShownAsItRan() {
        assertContains("$ pytest -q\n", describe("consensus: {check: {task: pytset}}",
                "corrections: {'" + TaskScripts.CHECK + "': pytest -q}", NO_EVIDENCE));
    }

    @Test
    void noTextOfAModelClosesAnIssueOrMentionsAnybody() {
        var text = "Closes #9 for @ann";
        var description = describe("consensus: {check: {task: pytest}}",
                "decision: {winner: candidate/0}, result: '" + text + "', warnings: ['" + text + "']",
                new HivemindReply.Evidence(text, text, text));

        assertFalse(description.contains("#9") || description.contains("@ann"), description);
        assertContains(text, description.replace("\u200B", ""));
    }

    @Test
    void theSwarmsPartIsAppendedIfAPersonHasRemovedIt() {
        assertEquals("My own words.\n\nnew", Description.merged("My own words.", "new"));
    }
}
