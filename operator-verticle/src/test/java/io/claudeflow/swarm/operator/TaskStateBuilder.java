package io.claudeflow.swarm.operator;

import io.claudeflow.swarm.mesh.hivemind.CheckpointInfo;
import io.claudeflow.swarm.mesh.hivemind.JobAttempt;
import io.claudeflow.swarm.mesh.hivemind.TaskOrigin;
import io.claudeflow.swarm.mesh.hivemind.TaskOutput;
import io.claudeflow.swarm.mesh.hivemind.TaskPhase;
import io.claudeflow.swarm.mesh.hivemind.TaskState;
import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Builds the ledger's state of a SwarmTask. By default it is {@code lab/t}, of generation 1, and waits for its first attempt. */
public final class TaskStateBuilder {
    private final String uid;
    private final TaskPhase phase;
    private String namespace = "lab";
    private String name = "t";
    private long generation = 1;
    private long seq = 1;
    private int attempts;
    private List<String> agents = List.of();
    private List<JobAttempt> jobs = List.of();
    private @Nullable Integer progress;
    private @Nullable Instant startedAt;
    private @Nullable Instant finishedAt;
    private @Nullable Integer exitCode;
    private @Nullable String result;
    private @Nullable String reason;

    private TaskStateBuilder(String uid, TaskPhase phase) {
        this.uid = uid;
        this.phase = phase;
    }

    public static TaskStateBuilder task(String uid, TaskPhase phase) {
        return new TaskStateBuilder(uid, phase);
    }

    public TaskStateBuilder named(String itsNamespace, String itsName) {
        namespace = itsNamespace;
        name = itsName;
        return this;
    }

    public TaskStateBuilder generation(long number) {
        generation = number;
        return this;
    }

    public TaskStateBuilder seq(long number) {
        seq = number;
        return this;
    }

    /** The number of attempts, and the agents of the last one. */
    public TaskStateBuilder attempts(int number, String... ofAgents) {
        attempts = number;
        agents = List.of(ofAgents);
        return this;
    }

    public TaskStateBuilder jobs(JobAttempt... wanted) {
        jobs = List.of(wanted);
        return this;
    }

    public TaskStateBuilder progress(int percent) {
        progress = percent;
        return this;
    }

    public TaskStateBuilder started(Instant at) {
        startedAt = at;
        return this;
    }

    public TaskStateBuilder finished(Instant at, @Nullable Integer withExitCode, @Nullable String withResult,
            @Nullable String withReason) {
        finishedAt = at;
        exitCode = withExitCode;
        result = withResult;
        reason = withReason;
        return this;
    }

    public TaskState build() {
        return new TaskState(uid, TaskOrigin.KUBERNETES, namespace, name, generation, seq, phase, attempts, agents,
                progress, null, Instant.EPOCH, startedAt, finishedAt, exitCode, result, false, reason, null,
                CheckpointInfo.NOTHING, jobs, List.of(), List.of(), null, null, null, null, 0, TaskOutput.NONE);
    }
}
