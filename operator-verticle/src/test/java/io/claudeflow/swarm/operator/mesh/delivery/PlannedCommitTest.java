package io.claudeflow.swarm.operator.mesh.delivery;

import static io.claudeflow.swarm.forges.contract.Clone.File.plain;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.claudeflow.swarm.forges.BranchRule;
import io.claudeflow.swarm.forges.BranchRule.Subject;
import io.claudeflow.swarm.operator.mesh.delivery.Deliveries.Outcome;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The rules of a server are applied to a task's commit before its work begins. */
class PlannedCommitTest extends DeliveryFixture {
    PlannedCommitTest(@TempDir Path folder) {
        super(folder);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            SIGNATURE      | ''                | false | ''                                     | does not sign its commits
            BRANCH_NAME    | ^feature/         | false | ''                                     | let that rule allow swarm/fix
            BRANCH_NAME    | ^[[:lower:]/]+$   | false | ''                                     |
            AUTHOR_ADDRESS | @acme[.]com$      | false | ''                                     | the author is Swarm <swarm@noreply.invalid>
            AUTHOR_ADDRESS | ^bot@acme[.]com$  | false | author: Bot <bot@acme.com>             |
            AUTHOR_NAME    | ^\\QThe Bot\\E$   | false | author: Bot <bot@acme.com>             | --author
            AUTHOR_NAME    | ^\\QThe Bot\\E$   | false | author: The Bot <bot@acme.com>         |
            MESSAGE        | ^fix:             | false | ''                                     | the message begins with 'Mend it'
            MESSAGE        | ^fix:             | false | title: "fix: the cart"                 |
            MESSAGE        | SHOP-\\d+         | false | ''                                     |
            MESSAGE        | BANK-\\d+         | false | ''                                     | spec.pullRequest.title
            MESSAGE        | SHOP              | true  | ''                                     |
            MESSAGE        | (?i)mend          | true  | ''                                     | spec.pullRequest.title
            MESSAGE        | (?=unreadable)    | false | ''                                     |
            """)
    void aRuleStopsTheWorkOnlyIfTheCommitCannotObeyIt(Subject subject, String pattern, boolean negated, String fields,
            @Nullable String advice) {
        repository.rules.add(new BranchRule(subject, pattern, negated, "a rule demands that"));

        var outcome = check(
                task("executor: llm, task: \"Mend it\\nName SHOP-7 in your summary.\", pullRequest: {branch: "
                        + BRANCH + ", " + fields + "}"));

        if (advice == null) {
            assertEquals(new Outcome.Ready(), outcome);
        } else {
            assertFailed(advice, outcome);
        }
    }

    @Test
    void aBranchThatCanBeNeitherRewrittenNorMergedIntoStopsAScheduleOnceItsBaseHasMoved() {
        repository.rules.add(new BranchRule(Subject.HISTORY, "rules forbid both"));
        assertEquals(new Outcome.Ready(), check(scheduledRun("monday")));
        delivered(scheduledRun("monday"));
        assertEquals(new Outcome.Ready(), check(scheduledRun("tuesday")));

        person.push("main", plain("other", "1"));

        assertFailed("cannot follow its base", check(scheduledRun("tuesday")));
    }
}
