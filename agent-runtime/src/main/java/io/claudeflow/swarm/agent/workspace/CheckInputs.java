package io.claudeflow.swarm.agent.workspace;

import io.claudeflow.swarm.mesh.agent.TestFinding;
import io.claudeflow.swarm.workspace.files.ChangedTests;
import io.claudeflow.swarm.workspace.files.Changes;
import io.claudeflow.swarm.workspace.files.FileVersion;
import io.claudeflow.swarm.workspace.files.TestSplit;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.Collection;
import java.util.List;

/** Derives from a candidate's patch the changes with which the further runs of its check begin. */
final class CheckInputs {

    /** No programming language or format of data accepts this text. */
    private static final FileVersion INVALID = FileVersion.of(
            ")]} This file was made invalid to see whether the check notices. \"'<\n".getBytes(StandardCharsets.UTF_8));

    private CheckInputs() {}

    /**
     * Replaces the changed files with invalid text. Tests are left intact unless only tests have changed, because an invalid test would fail the check
     * whether or not the check covers the other files.
     */
    static void invalidate(Changes patch) {
        if (patch.after().isEmpty()) {
            // The files that were deleted come back as invalid ones.
            patch.after().putAll(patch.before());
        }
        boolean onlyTests = patch.after().keySet().stream().allMatch(ChangedTests::isTest);
        patch.after().replaceAll((path, file) -> onlyTests || !ChangedTests.isTest(path) ? INVALID : file);
    }

    /**
     * Removes the fix from a patch, and returns the paths of its tests.
     *
     * @param continued the changes of the task that this one continues. They stay, because the baseline had them too
     */
    static List<String> removeFix(Changes patch, Changes continued) throws IOException {
        var split = TestSplit.of(patch.since(continued));
        patch.before().clear();
        patch.after().clear();
        patch.add(continued);
        patch.add(split.tests());
        return split.paths();
    }

    /** Says whether a patch has tests that can run without its fix. */
    static TestFinding finding(Changes patch, List<String> protect, Collection<String> inputs) throws IOException {
        var split = TestSplit.of(patch);
        if (!split.paths().isEmpty()) {
            return split.hasFix() ? TestFinding.TESTS_AND_FIX : TestFinding.ONLY_TESTS;
        }
        if (split.hasInseparableTests()) {
            return TestFinding.INSEPARABLE_TESTS;
        }
        return TestSplit.forbidsTests(protect, inputs) ? TestFinding.TESTS_PROTECTED : TestFinding.NO_TESTS;
    }
}
