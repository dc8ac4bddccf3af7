package io.claudeflow.swarm.client.task;

import io.claudeflow.swarm.api.v1alpha1.task.JobLabel;
import io.claudeflow.swarm.client.kube.KubeApi;
import io.claudeflow.swarm.client.kube.KubeObject;
import io.claudeflow.swarm.kit.error.SwarmException;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Optional;

/** Tells the tasks of the two jobs from other tasks. */
public final class Jobs {
    private Jobs() {}

    /** See {@link JobLabel#of}. */
    public static Optional<String> kind(KubeObject task) {
        return JobLabel.of(task.map("metadata.labels"), task.text("metadata.generateName"),
                task.text("spec.executor").equals("llm"), task.text("spec.reuse"));
    }

    /**
     * Records that the patch or the table of a job has been applied, written or downloaded, so that the job can expire. It does nothing for
     * other tasks, and for a job that has not ended.
     *
     * @param kind {@link JobLabel#FIX} for a patch, or {@link JobLabel#EXTRACT} for a table
     */
    public static void markCollected(KubeApi api, NamedTask task, String kind) {
        var known = task.resource();
        if (known == null || kind(known).filter(kind::equals).isEmpty()) {
            return;
        }
        try {
            for (var part : TablePart.all(api, new Tasks(api, known.namespace()).get(known.name()))) {
                var finished = part.text("status.finishedAt");
                if (!finished.isEmpty()) {
                    // The clock of this machine may be behind that of the swarm.
                    var time = Collections.max(List.of(Instant.now(), Instant.parse(finished)));
                    api.annotate(TaskPaths.of(part), JobLabel.COLLECTED, time.toString());
                }
            }
        } catch (SwarmException notRecorded) {
            // The caller has its result, and may lack the right to change the task. The job then stays, which loses nothing.
        }
    }
}
