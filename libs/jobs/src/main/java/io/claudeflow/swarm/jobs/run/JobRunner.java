package io.claudeflow.swarm.jobs.run;

import io.claudeflow.swarm.client.caller.Caller;
import io.claudeflow.swarm.client.kube.KubeApi;
import io.claudeflow.swarm.client.kube.KubeObject;
import io.claudeflow.swarm.client.task.Clusters;
import io.claudeflow.swarm.client.task.FollowedJobs;
import io.claudeflow.swarm.client.task.TaskEnd;
import io.claudeflow.swarm.client.task.TaskPaths;
import io.claudeflow.swarm.client.task.Tasks;
import io.claudeflow.swarm.jobs.submit.Submission;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiFunction;
import org.jspecify.annotations.Nullable;

/**
 * Creates the tasks of one job. It asks its {@link SwarmSource} for the swarm when the swarm is first needed. Until the runner is closed, a signal
 * suspends its tasks. One thread uses a runner, and its calls block.
 */
public final class JobRunner implements AutoCloseable {
    private final Caller caller;
    private final SwarmSource source;
    private final FollowedJobs jobs;
    private SwarmSource.@Nullable Ready ready;

    public JobRunner(Caller caller, SwarmSource source) {
        this.caller = caller;
        this.source = source;
        jobs = new FollowedJobs(caller.listener());
    }

    public Caller caller() {
        return caller;
    }

    public FollowedJobs jobs() {
        return jobs;
    }

    private SwarmSource.Ready ready() throws InterruptedException {
        if (ready == null) {
            ready = source.prepare(caller);
        }
        return ready;
    }

    /** The {@code languageModels} of the job's tasks. They are empty if the job uses the swarm's default. */
    public List<String> models() throws InterruptedException {
        return ready().models();
    }

    /** Connects to the selected SwarmCluster. The caller closes the client. */
    public JobSwarm connect() throws InterruptedException {
        var cluster = ready().where().cluster();
        return connect((api, namespace) -> new Clusters(api, namespace).choose(cluster));
    }

    /** Connects to the SwarmCluster of a task that exists. The caller closes the client. */
    public JobSwarm connect(String task) throws InterruptedException {
        return connect((api, namespace) -> new Clusters(api, namespace).of(new Tasks(api, namespace).get(task)));
    }

    private JobSwarm connect(BiFunction<KubeApi, String, KubeObject> cluster) throws InterruptedException {
        var where = ready().where();
        var target = where.target(caller);
        var api = KubeApi.open(target);
        try {
            return new JobSwarm(target, api, cluster.apply(api, where.namespaceOr(api.namespace())), jobs);
        } catch (RuntimeException e) {
            api.close();
            throw e;
        }
    }

    /** Returns the name of a task that has this label and has not ended. */
    public Optional<String> findRunning(String label) throws InterruptedException {
        var where = ready().where();
        try (var api = KubeApi.open(where.target(caller))) {
            var tasks = TaskPaths.all(where.namespaceOr(api.namespace()));
            return api.list(tasks + KubeApi.query(Map.of("labelSelector", label)))
                    .stream()
                    .filter(task -> TaskEnd.of(task).isEmpty())
                    .map(KubeObject::name)
                    .findFirst();
        }
    }

    /** Creates the task with the job's SwarmCluster and models, or takes over an equal task that has not ended. */
    public Submission.Submitted submit(Submission submission) throws InterruptedException {
        var where = ready().where();
        var models = models();
        var target = where.target(caller);
        try (var api = KubeApi.open(target)) {
            var submitted = submission.with(task -> {
                task.cluster = where.cluster();
                task.models = models;
            }).submit(target, api, where.namespaceOr(api.namespace()), jobs);
            caller.listener().say("task: " + submitted.task().name());
            return submitted;
        }
    }

    @Override
    public void close() {
        jobs.close();
    }
}
