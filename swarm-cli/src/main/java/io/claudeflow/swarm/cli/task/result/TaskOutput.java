package io.claudeflow.swarm.cli.task.result;

import io.claudeflow.swarm.cli.options.ServiceOptions;
import io.claudeflow.swarm.cli.task.table.AnswerTable;
import io.claudeflow.swarm.cli.task.table.RepositoryTable;
import io.claudeflow.swarm.cli.terminal.Terminal;
import io.claudeflow.swarm.client.caller.ExitCode;
import io.claudeflow.swarm.client.kube.KubeApi;
import io.claudeflow.swarm.client.kube.KubeObject;
import io.claudeflow.swarm.client.task.FollowedJobs;
import io.claudeflow.swarm.client.task.Jobs;
import io.claudeflow.swarm.client.task.NamedTask;
import io.claudeflow.swarm.client.task.TaskEnd;
import io.claudeflow.swarm.client.task.TaskStatus;
import io.claudeflow.swarm.client.task.TaskView;
import io.claudeflow.swarm.client.task.TaskWait;
import io.claudeflow.swarm.client.task.Tasks;
import io.claudeflow.swarm.client.task.Templates;
import io.claudeflow.swarm.jobs.patch.Distrust;
import io.claudeflow.swarm.jobs.result.EndedItems;
import io.claudeflow.swarm.jobs.result.TaskFollower;
import io.claudeflow.swarm.jobs.table.file.TableFile;
import io.claudeflow.swarm.jobs.table.items.Sample;
import io.claudeflow.swarm.jobs.table.results.RepositoryRows;
import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Waits for one task, and prints its result on standard output, and all else on standard error. The commands and the MCP tools share it. Its
 * methods return the exit code, and throw {@link TaskWait#NOT_ENDED} when the timeout is over.
 */
public final class TaskOutput {
    private final KubeApi api;
    private final Terminal terminal;
    private final @Nullable Sample sample;
    private final @Nullable TableFile file;

    public TaskOutput(KubeApi api, Terminal terminal) {
        this(api, terminal, null, null);
    }

    /** @param file gets the table of the items; null: standard output does */
    public TaskOutput(KubeApi api, Terminal terminal, @Nullable Sample sample, @Nullable TableFile file) {
        this.file = file;
        this.sample = sample;
        this.api = api;
        this.terminal = terminal;
    }

    /** Only names the task, unless it is to wait. {@code created} is false if an equal one was running already. */
    public int submitted(KubeObject swarm, KubeObject task, boolean created, boolean wait, @Nullable Duration timeout)
            throws InterruptedException {
        if (!wait) {
            terminal.line("swarmtask.swarm.claudeflow.io/" + task.name() + (created ? " created" : " unchanged"));
            if (Templates.watchesIssues(task)) {
                terminal.say(
                        "To see its issues, and any problem with its repositories: swarm task items " + task.name()
                                + api.selection(task.namespace()));
            }
            return ExitCode.OK;
        }
        if (created) {
            terminal.say("swarmtask/" + task.name() + ": submitted");
        }
        return await(new NamedTask(task.name(), task, swarm), timeout);
    }

    /** A SwarmTask needs its swarm only for details, because it may have been created before that, or have outlived it. */
    public int await(ServiceOptions where, String name, @Nullable Duration timeout) throws InterruptedException {
        var resource = new Tasks(api, where.namespace(api)).find(name).orElse(null);
        return resource == null
                ? await(where.named(api, name), timeout)
                : await(resource, () -> where.named(api, name), timeout);
    }

    public int await(NamedTask task, @Nullable Duration timeout) throws InterruptedException {
        return await(task.resource(), () -> task, timeout);
    }

    private int await(@Nullable KubeObject resource, NamedTask.Lookup task, @Nullable Duration timeout)
            throws InterruptedException {
        var follower = new TaskFollower(api, terminal, task, false);
        try (var jobs = resource != null && Jobs.kind(resource).isPresent()
                ? FollowedJobs.withoutRepetition(terminal)
                : null) {
            if (jobs != null && file != null) {
                jobs.hint(job -> EndedItems.command("wait", job.name(), file) + api.selection(job.namespace()));
            }
            var later = resource == null || file == null ? null : EndedItems.howToGetLater(resource.name(), file);
            return print(task, follower.await(resource, timeout, jobs, later), follower);
        }
    }

    private int print(NamedTask.Lookup task, TaskView ended, TaskFollower follower) throws InterruptedException {
        var swarmTask = ended.resource();
        if (swarmTask != null && Templates.hasRepositories(swarmTask)) {
            return printRepositories(swarmTask, ended.status(), follower);
        }
        var status = ended.status();
        var verdict = follower.readVerdict(ended);
        var selection = follower.selection(ended);
        var end = TaskEnd.of(ended).orElseThrow();
        var items = EndedItems.deliver(follower, ended, sample, file, new AnswerTable(terminal, file != null));
        printResult(follower, ended, !items.runs().isEmpty());
        follower.warnOf(status);
        follower.sayEnd(ended);
        items.sayNextSteps(follower);
        boolean delivers = follower.sayVerdict(verdict, ended);
        if (!delivers && end.exitCode() == 0 && status.result().hasChanges()) {
            var distrust = swarmTask != null
                    ? Distrust.ofEnded(api, swarmTask, task)
                    : status.isDistrusted() ? new Distrust(List.of(status.proof())) : Distrust.NONE;
            if (distrust.exists()) {
                distrust.explain(terminal);
                Distrust.sayCommands(terminal, "swarm task diff " + ended.name() + selection, "", false);
                return ExitCode.FAILED;
            }
            terminal.say("To get its changes: swarm task diff " + ended.name() + selection + " | git apply");
            if (swarmTask != null && swarmTask.json().path("spec").has("continues")) {
                terminal.say(
                        "They include the patch of the task that it continues. If you have applied that, undo it first with git apply --reverse.");
            }
        }
        items.summary().forEach(terminal::say);
        return items.exitCode();
    }

    /** The result of a template is the table of its repositories. */
    private int printRepositories(KubeObject ended, TaskStatus status, TaskFollower follower) {
        var end = TaskEnd.of(ended).orElseThrow();
        var table = RepositoryRows.read(api, ended);
        if (!table.rows().isEmpty()) {
            RepositoryTable.print(terminal, table, false);
        }
        follower.warnOf(status);
        terminal.say(end.sentence());
        if (status.usage() != null) {
            terminal.say(status.usage().line());
        }
        terminal.say("For the whole results: swarm task items " + ended.name() + " -o csv"
                + api.selection(ended.namespace()));
        if (!ended.json().path("spec").has("pullRequest")) {
            terminal.say("For the patch of one repository: swarm task diff TASK" + api.selection(ended.namespace()));
        }
        if (ended.number("status.repositories.failed", 0) > 0) {
            terminal.say("To see why one has failed: swarm task logs TASK" + api.selection(ended.namespace()));
            terminal.say("To repeat only those that have failed: swarm task retry " + ended.name()
                    + api.selection(ended.namespace()));
        }
        return end.exitCode();
    }

    private void printResult(TaskFollower follower, TaskView ended, boolean hasTable) throws InterruptedException {
        var result = !hasTable || ended.hasOwnStep()
                ? follower.wholeResult(ended.status().result()).stripTrailing()
                : "";
        if (!result.isEmpty() && sample != null && file == null) {
            terminal.say("The combined answer: " + result);
        } else if (!result.isEmpty()) {
            terminal.line(result);
        }
    }
}
