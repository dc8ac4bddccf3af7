package io.claudeflow.swarm.operator.mesh.delivery;

import static io.claudeflow.swarm.operator.TestTasks.assertContains;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;

import io.claudeflow.swarm.forges.Branches;
import io.claudeflow.swarm.operator.mesh.delivery.Deliveries.Outcome;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SkippedHooksTest extends DeliveryFixture {
    private static final Branches.Hooks PRE_COMMIT = new Branches.Hooks("pre-commit", ".pre-commit-config.yaml",
            "pre-commit run --all-files");
    private static final Branches.Hooks HUSKY = new Branches.Hooks(".husky/pre-commit", ".husky/pre-commit", "");

    SkippedHooksTest(@TempDir Path folder) {
        super(folder);
    }

    @Test
    void theDescriptionAndTheTaskSayThatHooksDidNotRunAndHowToRunThem() {
        repository.hooks.add(PRE_COMMIT);

        var outcome = assertInstanceOf(Outcome.Delivered.class, deliver(task("")));

        var warning = "the project's git hooks in `.pre-commit-config.yaml` did not run for this commit; to make them part of the check, add"
                + " `git add -A && pre-commit run --all-files` to it, and install their programs in the set-up script";
        assertEquals(List.of(warning), outcome.warnings());
        assertContains("**Warning:** " + warning, repository.pullRequest(outcome.number()).description);
    }

    @ParameterizedTest
    @CsvSource(textBlock = """
            pytest,                                  true,  true
            pytest && uvx pre-commit run -a,         false, true
            python -m pre_commit run --all-files,    false, true
            prek run -a; sh -e ./.husky/pre-commit,  false, false
            sh .husky/pre-commit,                    true,  false
            lefthook run pre-commit,                 true,  true
            """)
    void hooksThatTheCheckRunsAreNotNamed(String check, boolean preCommit, boolean husky) {
        var warnings = SkippedHooks
                .warnings(List.of(PRE_COMMIT, HUSKY), task("consensus: {check: {task: '" + check + "'}}"))
                .toString();

        assertEquals(List.of(preCommit, husky),
                List.of(warnings.contains(PRE_COMMIT.file()), warnings.contains(HUSKY.file())));
    }
}
