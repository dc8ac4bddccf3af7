package io.claudeflow.swarm.cli.job;

import io.claudeflow.swarm.cli.process.CommandContext;
import io.claudeflow.swarm.cli.task.result.TaskOutput;
import io.claudeflow.swarm.cli.task.submit.Submission;
import io.claudeflow.swarm.cli.task.submit.TaskRequest;
import io.claudeflow.swarm.client.kube.KubeApi;
import io.claudeflow.swarm.client.kube.KubeObject;
import io.claudeflow.swarm.client.target.KubeTarget;
import io.claudeflow.swarm.client.target.SwarmSelection;
import io.claudeflow.swarm.client.task.Clusters;
import io.claudeflow.swarm.client.task.FollowedJobs;
import io.claudeflow.swarm.client.task.NamedTask;
import io.claudeflow.swarm.client.task.TablePart;
import io.claudeflow.swarm.client.task.TaskEnd;
import io.claudeflow.swarm.client.task.TaskPaths;
import io.claudeflow.swarm.client.task.TaskStatus;
import io.claudeflow.swarm.client.task.TaskWait;
import io.claudeflow.swarm.client.task.Tasks;
import io.claudeflow.swarm.client.yaml.Documents;
import io.claudeflow.swarm.jobs.table.file.TableFile;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Creates and awaits the tasks of one job. Its first use of the swarm starts that and connects the model, if they need it. Until it is closed, a signal
 * suspends its tasks. Blocks.
 */
public final class JobRunner implements AutoCloseable {
    private final CommandContext context;
    private final SwarmSelection where;
    private final ModelOptions model;
    private final List<String> selected;
    private final FollowedJobs jobs;
    private ModelOptions.@Nullable Prepared prepared;

    /** A task that has ended, and whose result has been printed. */
    public record Ended(KubeTarget target, NamedTask task, TaskStatus status, int exitCode,
            TaskOutput.PrintedTable table) {
        static Ended of(KubeTarget target, KubeObject swarm, TaskOutput.Printed printed) {
            var task = printed.task();
            return new Ended(target, new NamedTask(task.name(), task.resource(), swarm), task.status(),
                    printed.exitCode(), printed.table());
        }
    }

    public JobRunner(CommandContext context, SwarmSelection where, ModelOptions model) {
        this(context, where, model, List.of());
    }

    /** @param selected names of the swarm's models that replace those of the options; empty: none */
    public JobRunner(CommandContext context, SwarmSelection where, ModelOptions model, List<String> selected) {
        this.selected = selected;
        this.context = context;
        this.where = where;
        this.model = model;
        jobs = new FollowedJobs(context.terminal());
    }

    public FollowedJobs jobs() {
        return jobs;
    }

    @Override
    public void close() {
        jobs.close();
    }

    private KubeTarget target() throws InterruptedException {
        return prepared().target();
    }

    private ModelOptions.Prepared prepared() throws InterruptedException {
        if (prepared == null) {
            prepared = model.prepare(context, where, selected);
        }
        return prepared;
    }

    /** Prints the SwarmTask, and starts nothing. */
    void preview(Submission submission) {
        submission.request().cluster = where.cluster();
        submission.request().model.names = model.typedNames();
        context.terminal().text(Documents.yaml(submission.preview()));
        context.terminal()
                .say("This is a dry run, so the task lacks its uploads, borrowed dependencies and tokens for git."
                        + (submission.request().defaultCost == null
                                ? ""
                                : " Its default budget does not follow from the swarm's prices."));
    }

    /** Returns the name of a task that has this label and has not ended. */
    Optional<String> findRunning(String label) throws InterruptedException {
        try (var api = KubeApi.open(target())) {
            var tasks = TaskPaths.all(where.namespaceOr(api.namespace()));
            return api.get(tasks + KubeApi.query(Map.of("labelSelector", label)))
                    .path("items")
                    .valueStream()
                    .map(KubeObject::new)
                    .filter(task -> TaskEnd.of(task).isEmpty())
                    .map(KubeObject::name)
                    .findFirst();
        }
    }

    /** Creates the task, and returns its name. */
    public String create(Submission submission) throws InterruptedException {
        try (var api = KubeApi.open(target())) {
            return submit(submission, api).task().name();
        }
    }

    /** Creates the task, and waits until it has ended. Throws {@link TaskWait#NOT_ENDED} when the timeout is over. */
    Ended run(Submission submission, @Nullable Duration timeout) throws InterruptedException {
        try (var api = KubeApi.open(target())) {
            var submitted = submit(submission, api);
            return await(submitted.task(), submitted.swarm(), submitted.output(), timeout);
        }
    }

    /**
     * Waits for a task that {@link #create} has made, also in an earlier process.
     *
     * @param file gets the table of its items; null: it has none
     */
    public Ended follow(String name, @Nullable TableFile file, Duration timeout) throws InterruptedException {
        try (var api = KubeApi.open(target())) {
            var namespace = where.namespaceOr(api.namespace());
            var task = new Tasks(api, namespace).get(name);
            if (file != null && TablePart.of(task).isPresent()) {
                return TableJob.follow(context,
                        new JobSwarm(target(), api, new Clusters(api, namespace).of(task), jobs), task, file, timeout);
            }
            return await(task, new Clusters(api, namespace).of(task),
                    new TaskOutput(api, context.terminal(), null, file), timeout);
        }
    }

    /** Connects to the swarm, and gives the request the job's models. The caller closes the client. */
    JobSwarm connect(TaskRequest request) throws InterruptedException {
        request.model.names = prepared().models();
        var api = KubeApi.open(target());
        try {
            return new JobSwarm(target(), api,
                    new Clusters(api, where.namespaceOr(api.namespace())).choose(where.cluster()), jobs);
        } catch (RuntimeException e) {
            api.close();
            throw e;
        }
    }

    private Submission.Submitted submit(Submission submission, KubeApi api) throws InterruptedException {
        submission.request().cluster = where.cluster();
        submission.request().model.names = prepared().models();
        var submitted = submission.submit(target(), api, where.namespaceOr(api.namespace()), jobs);
        context.terminal().say("task: " + submitted.task().name());
        return submitted;
    }

    private Ended await(KubeObject task, KubeObject swarm, TaskOutput output, @Nullable Duration timeout)
            throws InterruptedException {
        var printed = output.awaitJob(new NamedTask(task.name(), task, swarm), timeout, jobs);
        return Ended.of(target(), swarm, printed);
    }
}
