package io.claudeflow.swarm.agent.executor.shell;

import io.claudeflow.swarm.agent.output.RunOutput;
import io.claudeflow.swarm.agent.workspace.RunFiles;
import io.claudeflow.swarm.mesh.agent.Findings;
import io.claudeflow.swarm.mesh.hivemind.StepKey;
import io.claudeflow.swarm.workspace.check.FindingCounts;
import java.io.IOException;
import java.util.HashSet;
import java.util.List;

/** The findings of a baseline or a check that has failed, from its whole output. Used on the run's virtual thread. */
final class FailedCheck {
    private final RunFiles files;
    private final RunOutput output;
    private final String text;
    private final FindingCounts counts;

    /** How the findings with a patch compare with those of the baseline. */
    enum Change {
        NOT_FEWER,
        FEWER,
        /** There are fewer, but the checker may have stopped early. */
        VANISHED,
        /** The baseline has passed, or its output is lost. */
        UNKNOWN
    }

    /** @param text the whole output, with masked secrets */
    FailedCheck(RunFiles files, RunOutput output, String text) throws IOException {
        this.files = files;
        this.output = output;
        this.text = text;
        counts = new FindingCounts(text, files.base().keySet());
    }

    int count() {
        return counts.count();
    }

    /** Reports the findings to the ledger, and stores the output for the models. */
    void report() {
        boolean baseline = files.isBaseline();
        var groups = counts.groups(Findings.MAX_GROUPS)
                .entrySet()
                .stream()
                .map(group -> new Findings.Group(group.getKey(), group.getValue()));
        output.findings(new Findings(count(), counts.byFile().size(), baseline ? groups.toList() : List.of(),
                baseline ? counts.messages(Findings.MAX_MESSAGES_BYTES) : ""));
        try {
            files.turn().storeOutput(text);
        } catch (IOException e) {
            output.warn("the models cannot read the check's whole output, because it could not be stored: "
                    + e.getMessage());
        }
    }

    /** The sentences that stand for the part of the output that is left out. Empty: there are no messages. */
    String summary() {
        var messages = counts.messages(Findings.MAX_MESSAGES_BYTES);
        return messages.isEmpty()
                ? ""
                : "Findings in the whole output: " + count() + ". Files with findings: " + counts.byFile().size()
                        + ". The different messages, each with its count and one example:\n" + messages;
    }

    /** A failure that names no file at all may be a crash of the checker. */
    Change sinceBaseline() throws IOException {
        var baseline = files.turn().outputOf(StepKey.BASELINE);
        if (baseline.isEmpty()) {
            return Change.UNKNOWN;
        }
        var patch = files.checkedPatch();
        var paths = new HashSet<>(files.base().keySet());
        paths.addAll(patch.before().keySet());
        // A file whose conflicts are resolved with the lines of the sides is not in that patch.
        var changed = new HashSet<>(patch.after().keySet());
        files.merge().files().forEach(conflict -> changed.add(conflict.path()));
        paths.addAll(changed);
        var before = new FindingCounts(baseline.get(), paths);
        if (count() >= before.count()) {
            return Change.NOT_FEWER;
        }
        // A file that the patch removes loses its findings without being corrected.
        return count() > 0 && counts.vanishedSince(before, changed).isEmpty()
                ? Change.FEWER
                : Change.VANISHED;
    }
}
