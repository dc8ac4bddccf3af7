package io.claudeflow.swarm.cli.task.patch;

import io.claudeflow.swarm.api.v1alpha1.task.JobLabel;
import io.claudeflow.swarm.cli.options.ServiceOptions;
import io.claudeflow.swarm.cli.process.CommandContext;
import io.claudeflow.swarm.client.caller.ExitCode;
import io.claudeflow.swarm.client.caller.Phrases;
import io.claudeflow.swarm.client.caller.Usage;
import io.claudeflow.swarm.client.kube.KubeApi;
import io.claudeflow.swarm.client.task.Jobs;
import io.claudeflow.swarm.client.task.NamedTask;
import io.claudeflow.swarm.client.task.Services;
import io.claudeflow.swarm.client.task.TaskFolder;
import io.claudeflow.swarm.jobs.patch.Distrust;
import io.claudeflow.swarm.jobs.patch.IgnoredFolder;
import io.claudeflow.swarm.jobs.patch.TaskChanges;
import io.claudeflow.swarm.jobs.patch.WorkingTree;
import io.claudeflow.swarm.jobs.repository.PullRequests;
import io.claudeflow.swarm.kit.error.ErrorCode;
import io.claudeflow.swarm.kit.error.SwarmException;
import io.claudeflow.swarm.mesh.hivemind.StepKey;
import io.claudeflow.swarm.workspace.files.Changes;
import io.claudeflow.swarm.workspace.files.PatchWriter;
import io.claudeflow.swarm.workspace.input.UserRepository;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code swarm task diff}. */
@Command(name = "diff", description = {"Print what a task has changed in its inputs, as a patch for git apply.",
    "Run it in the folder from which the task was submitted.",
    "A patch that the swarm distrusts is only shown for reading, with exit code 1, until you say yes."})
public final class TaskDiffCommand implements Callable<Integer> {
    private final CommandContext context;

    @Mixin
    private ServiceOptions where = new ServiceOptions();

    @Parameters(paramLabel = "TASK", description = "Its name or its UID.")
    private String name = "";

    @Option(names = "--step", paramLabel = "NAME", description = "Only the changes of this subtask, or of a candidate such as candidate/0.")
    private @Nullable String step;

    @Option(names = "--apply", description = "Write the changes to the files of this folder instead: all of them, or none if one has changed since the task began.")
    private boolean apply;

    @Option(names = "--yes", description = "Print or apply a patch although the swarm distrusts it. Read the patch first.")
    private boolean yes;

    public TaskDiffCommand(CommandContext context) {
        this.context = context;
    }

    @Override
    public Integer call() throws InterruptedException {
        try (var api = where.api(context)) {
            var task = where.working(api, name);
            var resource = task.resource();
            if (resource != null && resource.texts("spec.inputs").isEmpty()
                    && !resource.text("spec.executor").equals("llm")) {
                throw new SwarmException(ErrorCode.NOT_FOUND,
                        name + " has no inputs, so its changes were not kept; submit it with --input");
            }
            Usage.require(step != null || phase(api, task).equals("Completed"),
                    name + " has not completed; --step prints the changes of a subtask or a candidate that has");
            var ignored = IgnoredFolder.of(context).filter(folder -> resource != null && folder.isEnteredBy(resource));
            if (ignored.isPresent()) {
                throw new SwarmException(ErrorCode.INVALID, name
                        + " has changed the whole repository, and git apply would miss its files from this folder; run the command in "
                        + ignored.get().top());
            }
            boolean fromRepository = resource != null && resource.json().at("/spec/inputs").findValue("git") != null;
            Usage.require(!apply || !fromRepository,
                    "--apply is for a task that has got this folder; in a clone of its repository, pipe the patch to git apply");
            try (var memory = Services.memory(api, task.swarm());
                    var changes = new TaskChanges(memory)) {
                var patch = changes.read(task, step);
                if (apply) {
                    Optional.ofNullable(resource).ifPresent(own -> TaskFolder.requireSame(own, context.directory()));
                }
                var distrust = yes || patch.isEmpty() ? Distrust.NONE : distrust(api, task, patch);
                if (distrust.exists() && !isOverruled(distrust, patch)) {
                    Distrust.sayCommands(context.terminal(),
                            context.command() + " task diff " + Phrases.quoted(name)
                                    + (step == null ? "" : " --step " + Phrases.quoted(step))
                                    + api.selection(where.namespace(api)),
                            "", apply);
                    return ExitCode.FAILED;
                }
                if (apply) {
                    new WorkingTree(context.directory()).applyAndSay(patch, context.terminal());
                } else {
                    print(patch, fromRepository);
                }
                if (step == null && (apply || context.terminal().redirected())) {
                    Jobs.markCollected(api, task, JobLabel.FIX);
                }
            } catch (IOException e) {
                throw new SwarmException(ErrorCode.EXHAUSTED, String.valueOf(e.getMessage()), e);
            }
            return ExitCode.OK;
        }
    }

    /** A candidate that has not won may have failed its check or its review. Whoever only prints its patch has chosen it already. */
    private Distrust distrust(KubeApi api, NamedTask task, Changes patch) throws IOException, InterruptedException {
        var resource = task.resource();
        var winner = task.winner();
        if (resource != null && step == null && winner.isEmpty()) {
            return Distrust.withoutVerdict(resource, patch);
        }
        var distrust = resource == null ? Distrust.NONE : Distrust.of(resource);
        if (resource == null) {
            try (var hivemind = Services.hivemind(api, task.swarm())) {
                var status = hivemind.get(task.path());
                winner = status.at("/vote/winner").asText();
                distrust = Distrust.ofVerdict(status.path("proof"));
            }
        }
        if (step == null || !step.startsWith(StepKey.CANDIDATE) || step.equals(winner)) {
            return distrust;
        }
        return apply
                ? new Distrust(List.of(step + " has not won, so its patch may have failed its check or its review."))
                : Distrust.NONE;
    }

    /** Shows the patch with a mark before each line, so that a pipe into git apply changes nothing. With --apply, a terminal is then asked. */
    private boolean isOverruled(Distrust distrust, Changes patch) throws IOException {
        var terminal = context.terminal();
        if (!apply || terminal.interactive()) {
            var text = new ByteArrayOutputStream();
            new PatchWriter(text, "").write(patch);
            text.toString(StandardCharsets.UTF_8)
                    .lines()
                    .forEach(line -> terminal.line("| " + Phrases.printable(line)));
        }
        if (apply) {
            return distrust.isOverruled(terminal);
        }
        distrust.explain(terminal);
        return false;
    }

    /** The phase of the work, which has completed before its patch is delivered. */
    private static String phase(KubeApi api, NamedTask task) throws InterruptedException {
        if (task.resource() != null) {
            return PullRequests.isUndelivered(task.resource()) ? "Completed" : task.resource().text("status.phase");
        }
        try (var hivemind = Services.hivemind(api, task.swarm())) {
            return hivemind.get(task.path()).path("phase").asText();
        }
    }

    /** Below the top of a repository, git apply would skip in silence the paths that are not from the top. */
    private void print(Changes changes, boolean fromTop) throws IOException, InterruptedException {
        new PatchWriter(context.terminal().out(), fromTop ? "" : new UserRepository(context.directory()).prefix())
                .write(changes);
        if (changes.isEmpty()) {
            context.terminal().say(name + " has changed no file.");
        }
        // The patch is against the content of such a file, whereas git apply compares it with what the filter makes of that.
        var options = new UserRepository(context.directory()).filters(fromTop ? List.of() : changes.paths())
                .stream()
                .map(" -c filter.%1$s.process= -c filter.%1$s.clean= -c filter.%1$s.smudge= -c filter.%1$s.required=false"::formatted)
                .collect(Collectors.joining());
        if (!options.isEmpty()) {
            context.terminal()
                    .say("swarm: the patch changes a file of Git LFS or another filter, so apply it with: git" + options
                            + " apply");
        }
    }
}
