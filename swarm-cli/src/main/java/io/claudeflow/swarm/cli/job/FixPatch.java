package io.claudeflow.swarm.cli.job;

import io.claudeflow.swarm.api.v1alpha1.task.JobLabel;
import io.claudeflow.swarm.cli.process.CommandContext;
import io.claudeflow.swarm.cli.task.patch.Distrust;
import io.claudeflow.swarm.cli.task.patch.TaskChanges;
import io.claudeflow.swarm.cli.task.patch.VerdictLines;
import io.claudeflow.swarm.cli.task.patch.WorkingTree;
import io.claudeflow.swarm.cli.task.repository.PullRequests;
import io.claudeflow.swarm.cli.terminal.Paint;
import io.claudeflow.swarm.client.caller.ExitCode;
import io.claudeflow.swarm.client.caller.Phrases;
import io.claudeflow.swarm.client.caller.ProcessEnd;
import io.claudeflow.swarm.client.kube.KubeApi;
import io.claudeflow.swarm.client.kube.KubeObject;
import io.claudeflow.swarm.client.task.Jobs;
import io.claudeflow.swarm.client.task.Services;
import io.claudeflow.swarm.client.task.TaskFolder;
import io.claudeflow.swarm.client.task.TaskStatus;
import io.claudeflow.swarm.kit.error.ErrorCode;
import io.claudeflow.swarm.kit.error.SwarmException;
import io.claudeflow.swarm.workspace.files.Changes;
import io.claudeflow.swarm.workspace.files.PatchWriter;
import io.claudeflow.swarm.workspace.input.UserRepository;
import java.io.BufferedOutputStream;
import java.io.IOException;
import java.io.InputStreamReader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collection;
import java.util.List;
import java.util.Objects;
import java.util.Scanner;
import org.jspecify.annotations.Nullable;

/**
 * Ends {@code swarm fix}: shows the patch, applies it, and makes the report.
 *
 * @param root the folder that the task has got; null for a repository on a server
 * @param apply whether to apply it without asking. A distrusted patch still needs the yes of a person
 */
public record FixPatch(CommandContext context, @Nullable Path root, boolean apply) {
    /** The outcome of a task whose winner has changed no file. */
    public static final String NO_CHANGES = "NoChanges";

    private static final String DISTRUSTED = "Distrusted";
    private static final int SHOWN_LINES = 2_000;
    private static final String SAVED = "No file was changed. The patch is saved in ";

    /** What has become of a patch. */
    private record Delivery(int exitCode, Collection<String> files, boolean applied) {}

    /** Prints the patch if there is one, and otherwise says why there is none. */
    public JobReport finish(JobRunner.Ended ended) throws InterruptedException {
        var terminal = context.terminal();
        var resource = Objects.requireNonNull(ended.task().resource());
        if (root != null) {
            TaskFolder.requireSame(resource, root);
        }
        var status = ended.status();
        var delivery = new Delivery(ended.exitCode(), List.of(), false);
        boolean completed = ended.exitCode() == ExitCode.OK;
        if (status.stoppedAsPassing()) {
            terminal.say("There is nothing to fix, and no model was called. To ask for a change, add --prompt TEXT.");
        } else if (status.stoppedAsMissing()) {
            terminal.say("No model was called. Run the command again with the options that the warning names.");
        } else if (completed && !status.result().hasChanges()) {
            VerdictLines.quote("The model says:", status.result().text()).forEach(terminal::say);
            terminal.say("There is no patch, because the winner has changed no file.");
            delivery = new Delivery(ExitCode.FAILED, List.of(), false);
        } else if (completed && !resource.json().path("spec").has("pullRequest")) {
            delivery = deliver(ended, Distrust.of(resource));
        }
        var report = JobReport.of(ended, delivery.exitCode(), terminal);
        report.json()
                .put("outcome", delivery.applied() ? "Patch" : outcome(status, resource))
                .put("answer", status.result().text())
                .put("applied", delivery.applied())
                .put("folder", root == null ? null : root.toString())
                .removeNulls();
        delivery.files().forEach(report.json().putArray("files")::add);
        return report;
    }

    private static String outcome(TaskStatus status, KubeObject task) {
        boolean completed = status.phase().equals("Completed");
        if (completed
                ? Distrust.of(task).exists() && !task.json().path("spec").has("pullRequest")
                : PullRequests.awaitsConsent(task)) {
            return DISTRUSTED;
        } else if (!completed) {
            return "Failed";
        } else if (status.stoppedAsPassing()) {
            return "NothingToFix";
        }
        return status.result().hasChanges() ? "Patch" : NO_CHANGES;
    }

    private Delivery deliver(JobRunner.Ended ended, Distrust distrust) throws InterruptedException {
        try (var api = KubeApi.open(ended.target());
                var memory = Services.memory(api, ended.task().swarm());
                var stored = new TaskChanges(memory)) {
            var changes = stored.read(ended.task(), null);
            var saved = Files.createTempFile("swarm-" + ended.task().name() + "-", ".patch");
            try (var out = new BufferedOutputStream(Files.newOutputStream(saved))) {
                new PatchWriter(out, root == null ? "" : new UserRepository(root).prefix()).write(changes);
            }
            var diff = context.command() + " task diff " + ended.task().name()
                    + api.selection(Objects.requireNonNull(ended.task().resource()).namespace());
            var delivery = distrust.exists() ? askForYes(changes, saved, distrust, diff) : offer(changes, saved);
            // Python and assistants also get the patch on standard output, and their users may still decline it.
            if (delivery.applied()) {
                Jobs.markCollected(api, ended.task(), JobLabel.FIX);
            }
            return delivery;
        } catch (IOException e) {
            throw new SwarmException(ErrorCode.EXHAUSTED,
                    e.getMessage() + "; to get the patch: swarm task diff " + ended.task().name(), e);
        }
    }

    /** A script gets no distrusted patch on standard output, because it may pipe that into git apply. */
    private Delivery askForYes(Changes changes, Path saved, Distrust distrust, String diff) throws IOException {
        var terminal = context.terminal();
        if (terminal.interactive()) {
            show(saved);
        }
        if (root == null) {
            distrust.explain(terminal);
        } else if (distrust.isOverruled(terminal)) {
            return write(changes, saved, root);
        }
        Files.delete(saved);
        Distrust.sayCommands(terminal, diff, root == null ? "" : "cd " + Phrases.quoted(root.toString()) + " && ",
                root != null);
        return new Delivery(ExitCode.FAILED, changes.paths(), false);
    }

    private Delivery offer(Changes changes, Path saved) throws IOException {
        var terminal = context.terminal();
        if (terminal.interactive()) {
            show(saved);
        } else {
            Files.copy(saved, terminal.out());
            terminal.out().flush();
        }
        if (root != null && (apply || confirm(saved))) {
            return write(changes, saved, root);
        } else if (terminal.interactive() || terminal.closed()) {
            terminal.say(SAVED + saved);
            return new Delivery(terminal.closed() ? ExitCode.FAILED : ExitCode.OK, changes.paths(), false);
        } else if (root != null) {
            terminal.say("No file was changed, because --apply was not given. The patch is for git apply in " + root);
        }
        Files.delete(saved);
        return new Delivery(ExitCode.OK, changes.paths(), false);
    }

    private Delivery write(Changes changes, Path saved, Path folder) throws IOException {
        var terminal = context.terminal();
        try {
            new WorkingTree(folder).applyAndSay(changes, terminal);
        } catch (IOException e) {
            terminal.warn("swarm: ", Phrases.printable(String.valueOf(e.getMessage())));
            terminal.say("The patch is saved in " + saved);
            return new Delivery(ExitCode.FAILED, changes.paths(), false);
        }
        Files.delete(saved);
        return new Delivery(ExitCode.OK, changes.paths(), true);
    }

    /** Ctrl-C at the question must not lose a patch that has been paid for. */
    private boolean confirm(Path saved) {
        var terminal = context.terminal();
        try (var _ = ProcessEnd.onSignal(() -> terminal.say("\n" + SAVED + saved))) {
            return terminal.confirm("Apply this patch?");
        }
    }

    private void show(Path patch) throws IOException {
        var terminal = context.terminal();
        terminal.line("");
        try (var lines = new Scanner(new InputStreamReader(Files.newInputStream(patch), StandardCharsets.UTF_8))
                .useDelimiter("\r?\n")) {
            boolean binary = false;
            int shown = 0;
            while (lines.hasNext()) {
                var line = lines.next();
                binary &= !line.startsWith("diff --git ");
                if (!binary && ++shown <= SHOWN_LINES) {
                    terminal.line(paint(line).on(Phrases.printable(line), terminal.colour()));
                }
                binary |= line.equals("GIT binary patch");
            }
            terminal.line(shown > SHOWN_LINES ? "… and " + (shown - SHOWN_LINES) + " more lines in " + patch : "");
        }
    }

    private static Paint paint(String line) {
        return switch (line.isEmpty() ? ' ' : line.charAt(0)) {
            case '+' -> Paint.GOOD;
            case '-' -> Paint.BAD;
            case ' ' -> Paint.PLAIN;
            default -> Paint.STRONG;
        };
    }
}
