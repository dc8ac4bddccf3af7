package io.claudeflow.swarm.jobs.fix;

import io.claudeflow.swarm.client.caller.Caller;
import io.claudeflow.swarm.client.caller.ExitCode;
import io.claudeflow.swarm.client.caller.Phrases;
import io.claudeflow.swarm.client.caller.ProcessEnd;
import io.claudeflow.swarm.client.kube.KubeApi;
import io.claudeflow.swarm.jobs.patch.Distrust;
import io.claudeflow.swarm.jobs.patch.MergeCommands;
import io.claudeflow.swarm.jobs.patch.VerdictLines;
import io.claudeflow.swarm.jobs.run.JobReport;
import io.claudeflow.swarm.kit.error.ErrorCode;
import io.claudeflow.swarm.kit.error.SwarmException;
import java.io.BufferedOutputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;

/**
 * Hands the outcome of a fix job to a person or an assistant: it says what the outcome means, offers the patch, and applies the patch if that is wanted.
 * Blocks.
 *
 * @param apply whether a trusted patch is applied without a question. A distrusted or unfinished patch always needs the yes of a person
 */
public record FixDelivery(Caller caller, boolean apply, Recipient recipient) {
    private static final String SAVED = "No file was changed. The patch is saved in ";

    /** Gets the text of a patch, in a file that may be deleted after the call. */
    public interface Recipient {
        /** Whether a person reads the patch, who cannot keep it from there. A program never gets a distrusted patch, because it may apply it. */
        boolean isPerson();

        /** Returns false if the recipient has not taken the whole patch. */
        boolean take(Path patch) throws IOException;
    }

    /**
     * What has become of an outcome.
     *
     * @param files the paths in the patch; empty if there is no patch to apply
     */
    public record Delivered(FixOutcome outcome, int exitCode, List<String> files, boolean applied) {
        /** @param warnings all warnings that the job's listener has got */
        public JobReport report(List<String> warnings) {
            var ended = outcome.ended();
            var report = JobReport.of(ended.task(), ended.status(), exitCode, warnings);
            report.json()
                    .put("outcome", word())
                    .put("answer", ended.status().result().text())
                    .put("applied", applied)
                    .put("folder", Objects.toString(ended.folder(), null))
                    .removeNulls();
            ended.details().path("vote").optional("findings").ifPresent(count -> report.json().set("findings", count));
            ended.details()
                    .path("vote")
                    .optional("unfinished")
                    .ifPresent(best -> report.json().set("unfinished", best));
            ended.details().optional("division").ifPresent(division -> report.json().set("division", division));
            files.forEach(report.json().putArray("files")::add);
            return report;
        }

        private String word() {
            return switch (outcome) {
                case FixOutcome.Patch _,FixOutcome.PullRequest _ -> "Patch";
                case FixOutcome.DistrustedPatch _,FixOutcome.PullRequestAwaitsConsent _ ->
                    applied ? "Patch" : "Distrusted";
                case FixOutcome.NothingToFix _ -> "NothingToFix";
                case FixOutcome.NoChanges _ -> "NoChanges";
                case FixOutcome.SomethingMissing _,FixOutcome.Unfinished _,FixOutcome.Failed _ -> "Failed";
            };
        }
    }

    public Delivered deliver(FixOutcome outcome) throws InterruptedException {
        try {
            return switch (outcome) {
                case FixOutcome.Patch trusted -> offer(trusted);
                case FixOutcome.DistrustedPatch distrusted -> askForYes(distrusted);
                case FixOutcome.Unfinished unfinished -> offerUnfinished(unfinished);
                case FixOutcome.PullRequest _ -> withoutPatch(outcome, ExitCode.OK);
                case FixOutcome.PullRequestAwaitsConsent _ -> withoutPatch(outcome, ExitCode.FAILED);
                case FixOutcome.Failed failed -> withoutPatch(outcome, failed.exitCode());
                case FixOutcome.NothingToFix _ -> {
                    caller.listener()
                            .say("There is nothing to fix, and no model was called. To ask for a change, add --prompt TEXT.");
                    sayMergeCommands(outcome, List.of());
                    yield withoutPatch(outcome, ExitCode.OK);
                }
                case FixOutcome.SomethingMissing _ -> withoutPatch(outcome, ExitCode.FAILED,
                        "No model was called. Run the command again with the options that the warning names.");
                case FixOutcome.NoChanges unchanged -> {
                    VerdictLines.quote("The model says:", unchanged.answer()).forEach(caller.listener()::say);
                    yield withoutPatch(outcome, ExitCode.FAILED,
                            "There is no patch, because the winner has changed no file.");
                }
            };
        } catch (IOException e) {
            throw new SwarmException(ErrorCode.EXHAUSTED,
                    e.getMessage() + "; to get the patch: swarm task diff " + outcome.ended().task().name(), e);
        }
    }

    private Delivered withoutPatch(FixOutcome outcome, int exitCode, String... messages) {
        Stream.of(messages).forEach(caller.listener()::say);
        return new Delivered(outcome, exitCode, List.of(), false);
    }

    private Delivered offer(FixOutcome.Patch outcome) throws IOException, InterruptedException {
        var folder = outcome.ended().folder();
        try (var patch = FixPatch.download(outcome)) {
            var saved = save(patch, outcome);
            boolean taken = recipient.take(saved);
            if (folder != null && (apply || confirm(saved))) {
                return apply(patch, saved, outcome);
            }
            if (recipient.isPerson() || !taken) {
                caller.listener().say(SAVED + saved);
                return new Delivered(outcome, taken ? ExitCode.OK : ExitCode.FAILED, patch.files(), false);
            }
            if (folder != null) {
                caller.listener()
                        .say("No file was changed, because --apply was not given. The patch is for git apply in "
                                + folder);
            }
            Files.delete(saved);
            return new Delivered(outcome, ExitCode.OK, patch.files(), false);
        }
    }

    private Delivered askForYes(FixOutcome.DistrustedPatch outcome) throws IOException, InterruptedException {
        var folder = outcome.ended().folder();
        try (var patch = FixPatch.downloadDistrusted(outcome)) {
            var saved = save(patch, outcome);
            if (recipient.isPerson()) {
                var _ = recipient.take(saved);
            }
            if (folder == null) {
                outcome.distrust().explain(caller.listener());
            } else if (outcome.distrust().isOverruled(caller.listener())) {
                return apply(patch, saved, outcome);
            }
            return declined(patch, saved, outcome, "");
        }
    }

    /** The exit code says that the check still fails, even if the person takes the patch. */
    private Delivered offerUnfinished(FixOutcome.Unfinished outcome) throws IOException, InterruptedException {
        var listener = caller.listener();
        boolean hasFolder = outcome.ended().folder() != null;
        try (var patch = FixPatch.downloadUnfinished(outcome)) {
            var saved = save(patch, outcome);
            if (recipient.isPerson()) {
                var _ = recipient.take(saved);
                // A long patch pushes the counts out of the window.
                listener.say(VerdictLines.findingsLeft(outcome.ended().details().at("/vote/unfinished")));
            }
            listener.alert("This patch is unfinished, so only a person's yes applies it.");
            listener.say("Once the patch is applied, the same command goes on from there.");
            if (hasFolder && listener.confirm("Apply the unfinished patch?")) {
                return new Delivered(outcome, ExitCode.FAILED, patch.files(), write(patch, saved));
            }
            return declined(patch, saved, outcome, " --step " + outcome.candidate());
        }
    }

    /**
     * Prints the commands with which a person says yes later.
     *
     * @param step the option that selects the patch, after a space; empty: the winner's patch
     */
    private Delivered declined(FixPatch patch, Path saved, FixOutcome outcome, String step)
            throws IOException, InterruptedException {
        var ended = outcome.ended();
        var folder = ended.folder();
        Files.delete(saved);
        try (var api = KubeApi.open(ended.target())) {
            Distrust.sayCommands(caller.listener(),
                    caller.command() + " task diff " + ended.task().name() + step
                            + api.selection(ended.task().swarm().namespace()),
                    folder == null ? "" : "cd " + Phrases.quoted(folder.toString()) + " && ", folder != null);
        }
        return new Delivered(outcome, ExitCode.FAILED, patch.files(), false);
    }

    private static Path save(FixPatch patch, FixOutcome outcome) throws IOException, InterruptedException {
        var saved = Files.createTempFile("swarm-" + outcome.ended().task().name() + "-", ".patch");
        try (var out = new BufferedOutputStream(Files.newOutputStream(saved))) {
            patch.writeTo(out);
        }
        return saved;
    }

    /** Ctrl-C at the question must not lose a patch that has been paid for. */
    private boolean confirm(Path saved) {
        try (var _ = ProcessEnd.onSignal(() -> caller.listener().say("\n" + SAVED + saved))) {
            return caller.listener().confirm("Apply this patch?");
        }
    }

    private Delivered apply(FixPatch patch, Path saved, FixOutcome outcome) throws IOException, InterruptedException {
        if (!write(patch, saved)) {
            return new Delivered(outcome, ExitCode.FAILED, patch.files(), false);
        }
        sayMergeCommands(outcome, patch.files());
        return new Delivered(outcome, ExitCode.OK, patch.files(), true);
    }

    /** Returns false if no file was written. The saved patch is then kept. */
    private boolean write(FixPatch patch, Path saved) throws IOException {
        try {
            patch.apply(caller.listener());
        } catch (IOException e) {
            caller.listener().warn("swarm: ", Phrases.printable(String.valueOf(e.getMessage())));
            caller.listener().say("The patch is saved in " + saved);
            return false;
        }
        Files.delete(saved);
        return true;
    }

    private void sayMergeCommands(FixOutcome outcome, List<String> written) throws IOException, InterruptedException {
        var folder = outcome.ended().folder();
        if (folder != null) {
            MergeCommands.say(folder, written, true, caller.listener());
        }
    }
}
