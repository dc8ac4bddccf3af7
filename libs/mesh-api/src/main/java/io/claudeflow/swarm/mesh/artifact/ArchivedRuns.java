package io.claudeflow.swarm.mesh.artifact;

import java.util.List;

/**
 * The index of a job's runs, which outlive the job in the ledger. This is a stored format: the index is part 0 of the {@link #ARCHIVE}, and
 * each further part is a page of runs as the hive-mind has written it.
 *
 * @param subtasks the names by which runs can be selected
 * @param lastSteps for each page, the position of its last run among the task's steps
 */
public record ArchivedRuns(int format, List<String> subtasks, List<Integer> lastSteps) {
    public static final int FORMAT = 1;
    /** It is named like a checkpoint, so that the memory neither lists it among the task's artifacts nor prunes it. */
    public static final StoredArchive ARCHIVE = new StoredArchive(StoredArchive.CHECKPOINT + "runs.0", 1, 0, 0, null,
            null);

    public ArchivedRuns {
        subtasks = List.copyOf(subtasks);
        lastSteps = List.copyOf(lastSteps);
    }
}
