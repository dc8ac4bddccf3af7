package io.claudeflow.swarm.agent.workspace;

import io.claudeflow.swarm.agent.output.RunOutput;
import io.claudeflow.swarm.mesh.agent.AgentVariables;
import io.claudeflow.swarm.mesh.agent.OutputLimits;
import io.claudeflow.swarm.mesh.agent.v1.Assign;
import io.claudeflow.swarm.mesh.hivemind.StepKey;
import io.claudeflow.swarm.mesh.hivemind.Workspace;
import io.claudeflow.swarm.workspace.check.DroppedCode;
import io.claudeflow.swarm.workspace.check.RemovedFiles;
import io.claudeflow.swarm.workspace.check.TestChanges;
import io.claudeflow.swarm.workspace.conflict.Conflicts;
import io.claudeflow.swarm.workspace.files.ChangedTests;
import io.claudeflow.swarm.workspace.files.Changes;
import io.claudeflow.swarm.workspace.files.FileVersion;
import io.claudeflow.swarm.workspace.files.FolderScan;
import io.claudeflow.swarm.workspace.files.PatchHead;
import io.claudeflow.swarm.workspace.files.TestSplit;
import io.claudeflow.swarm.workspace.files.WorkingCopy;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Collection;
import java.util.List;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Set;

/**
 * Tells the ledger and the user what a step's patch has, and what it lacks.
 *
 * @param baselineReport how the check has ended on the unchanged inputs; empty: the step has not been told
 * @param request the task's prompt or script, and its parameters
 * @param merge the conflicts among the inputs. A patch is not blamed for what one side of the merge has
 */
record PatchReports(RunOutput output, String baselineReport, String request, Conflicts merge, TurnFiles turn) {
    private static final int MAX_NAMED = 3;

    static PatchReports of(Assign assign, RunOutput output, TurnFiles turn) {
        var baseline = assign.getInputsList()
                .stream()
                .filter(input -> input.getVariable().equals(AgentVariables.BASELINE) && input.getSaidCount() > 0)
                .map(input -> input.getSaid(0).getText())
                .findFirst();
        return new PatchReports(output, baseline.orElse(""),
                assign.getScript() + "\n" + String.join("\n", assign.getParametersMap().values()), Conflicts.NONE,
                turn);
    }

    PatchReports with(Conflicts conflicts) {
        return new PatchReports(output, baselineReport, request, conflicts, turn);
    }

    /** A finding in the middle of a long output, which the report leaves out, counts like any other. */
    private String wholeBaseline() throws IOException {
        return baselineReport.isEmpty() ? "" : baselineReport + "\n" + turn.outputOf(StepKey.BASELINE).orElse("");
    }

    /**
     * Reports a candidate's patch, and what it does to tests. It reports nothing if the candidate has added nothing.
     *
     * @param continued the changes of the task that this one continues
     */
    void describe(Changes changes, Changes continued, List<String> protect, Collection<String> inputs)
            throws IOException {
        if (changes.sameAs(continued)) {
            return;
        }
        var patch = PatchHead.of(changes, OutputLimits.MAX_PATCH_CHARS);
        var added = changes.since(continued);
        var own = merge.ownWork(added);
        var changedTest = ChangedTests.first(own);
        output.patch(patch.text(), patch.bytes(), changedTest.orElse(""));
        // If the patch has tests of its own, the resolved conflicts are the fix that these tests may need.
        output.found(CheckInputs.finding(TestSplit.of(own).paths().isEmpty() ? own : added.withoutReminders(), protect,
                inputs));
        reportWeakening(own);
        output.droppedCode(droppedCode(added).orElse(""));
        if (changedTest.isEmpty() && !continued.isEmpty()) {
            ChangedTests.first(merge.ownWork(changes))
                    .ifPresent(path -> output
                            .warn("the earlier patch, which this one includes, changes existing tests in " + path));
        }
    }

    /** Which code the patch drops although the task does not concern that code. It continues the words "the patch". */
    Optional<String> droppedCode(Changes patch) throws IOException {
        var file = merge.droppedFile(patch);
        return file.isPresent() ? file : DroppedCode.in(merge.ownWork(patch), request + "\n" + wholeBaseline());
    }

    /** What only a run of the check can show is reported by the step that checks the patch. */
    private void reportWeakening(Changes patch) throws IOException {
        var tests = new TestChanges(patch);
        var weakening = tests.weakening();
        if (weakening.isEmpty()) {
            weakening = RemovedFiles.first(patch, wholeBaseline()).or(() -> turn.changeOfCheckByPart(patch));
        }
        if (weakening.isPresent()) {
            output.weakening(weakening.get());
        } else {
            output.expectations(tests.expectations(output.mask()::on, OutputLimits.MAX_EXPECTATION_CHARS));
        }
    }

    void warnOfContent(Changes changes, Workspace workspace, NavigableMap<String, FileVersion> inputs)
            throws IOException {
        MaskedEdits.firstWithNewSecret(changes, output.mask())
                .ifPresent(path -> output.warn("it has written a secret into " + path
                        + ", so the patch has it, and so do backups until you delete the task"));
        if (workspace.inputs().stream().anyMatch(input -> input.gitUrl() != null)) {
            LineEndings.firstNotNormalized(changes, inputs)
                    .ifPresent(path -> output.warn(path
                            + " now has CRLF line endings, which .gitattributes may normalize; a pull request stores the file as git would, but the patch keeps them"));
        }
    }

    void warnOfUnusedPatterns(List<String> protect, Collection<String> inputs) {
        for (var pattern : protect) {
            if (!pattern.startsWith("!") && inputs.stream().noneMatch(FolderScan.matcher(List.of(pattern)))) {
                output.warn("protect: " + pattern + " matches none of the inputs");
            }
        }
    }

    void warnOfSetupChanges(Changes changes, WorkingCopy copy) {
        changes.paths()
                .stream()
                .filter(copy::changedByInstaller)
                .findFirst()
                .ifPresent(path -> output.warn("the set-up and the step have both changed " + path
                        + ", so the patch has the set-up's change too"));
    }

    void warnOfDroppedEdits(WorkingCopy copy, Set<Path> artifactFiles) {
        List<String> paths;
        try {
            paths = copy.editsOfInstalled().stream().filter(path -> !artifactFiles.contains(Path.of(path))).toList();
        } catch (IOException e) {
            output.warn(
                    "if the step has changed files that the set-up created, the patch lacks these changes; the files could not be listed: "
                            + e.getMessage());
            return;
        }
        if (!paths.isEmpty()) {
            output.warn("the patch lacks the step's changes of "
                    + String.join(", ", paths.subList(0, Math.min(MAX_NAMED, paths.size())))
                    + (paths.size() > MAX_NAMED ? " and " + (paths.size() - MAX_NAMED) + " more" : "")
                    + ", because the set-up has created these files or their folders; to keep such changes, put the files among the inputs");
        }
    }
}
