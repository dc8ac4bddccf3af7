package io.claudeflow.swarm.localswarm.up;

import io.claudeflow.swarm.client.kube.KubeApi;
import io.claudeflow.swarm.client.kube.KubeObject;
import io.claudeflow.swarm.client.task.Interrupted;
import io.claudeflow.swarm.client.task.Jobs;
import io.claudeflow.swarm.jobs.history.TaskRow;
import java.util.List;
import java.util.function.Predicate;

/** The user's own jobs among the SwarmTasks of a local swarm. They can be suspended without a loss, so they need not hold up its start or its stop. */
record StoredJobs(KubeApi api, List<KubeObject> jobs) {
    static StoredJobs among(KubeApi api, List<KubeObject> tasks) {
        return new StoredJobs(api,
                tasks.stream().filter(task -> Jobs.kind(task).isPresent() && Interrupted.isOwn(api, task)).toList());
    }

    /** Whether that task is one of the jobs, or the judge of one. */
    boolean has(TaskRow task) {
        return has(task, _ -> true);
    }

    boolean hasInterrupted(TaskRow task) {
        return has(task, Interrupted::is);
    }

    private boolean has(TaskRow task, Predicate<KubeObject> which) {
        return jobs.stream().anyMatch(job -> task.uid().startsWith(job.ledgerUid()) && which.test(job));
    }

    /** Whether a job explains why agents were busy when the swarm was killed. */
    boolean anyUnfinished() {
        return jobs.stream().anyMatch(job -> Interrupted.isOpen(job) || Interrupted.isUndelivered(job));
    }

    /** Suspends the jobs that would run, as their commands do at a signal. */
    void interrupt() {
        jobs.stream()
                .filter(job -> Interrupted.isOpen(job) && !Interrupted.isSuspended(job))
                .forEach(job -> Interrupted.suspend(api, job));
    }
}
