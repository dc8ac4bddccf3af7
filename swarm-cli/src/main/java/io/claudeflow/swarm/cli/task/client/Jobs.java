package io.claudeflow.swarm.cli.task.client;

import io.claudeflow.swarm.api.v1alpha1.task.JobLabel;
import io.claudeflow.swarm.cli.adapter.kube.KubeObject;
import java.util.Optional;

/** Tells the tasks of the two jobs from other tasks. */
public final class Jobs {
    private Jobs() {}

    /** See {@link JobLabel#of}. */
    public static Optional<String> kind(KubeObject task) {
        return JobLabel.of(task.map("metadata.labels"), task.text("metadata.generateName"),
                task.text("spec.executor").equals("llm"), task.text("spec.reuse"));
    }
}
