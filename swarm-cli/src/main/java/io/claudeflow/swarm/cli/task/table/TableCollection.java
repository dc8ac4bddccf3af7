package io.claudeflow.swarm.cli.task.table;

import io.claudeflow.swarm.api.v1alpha1.task.JobLabel;
import io.claudeflow.swarm.cli.terminal.Terminal;
import io.claudeflow.swarm.client.kube.KubeApi;
import io.claudeflow.swarm.client.task.Jobs;
import io.claudeflow.swarm.client.task.NamedTask;
import io.claudeflow.swarm.jobs.table.file.TableFile;
import org.jspecify.annotations.Nullable;

/** Lets a job expire once its table exists outside the swarm. A table that was only shown does not count. */
public final class TableCollection {
    private TableCollection() {}

    /** Call it after the whole table has gone to the file, or to standard output if the file is null. */
    public static void record(KubeApi api, NamedTask task, @Nullable TableFile file, Terminal terminal) {
        if (file != null && !file.isStandardOutput() || terminal.redirected()) {
            Jobs.markCollected(api, task, JobLabel.EXTRACT);
        }
    }
}
