package io.claudeflow.swarm.operator.mesh.task;

import io.claudeflow.swarm.api.v1alpha1.SwarmTask;
import io.claudeflow.swarm.api.v1alpha1.task.JobLabel;
import io.claudeflow.swarm.api.v1alpha1.task.SwarmTaskStatus.Phase;
import io.claudeflow.swarm.kit.error.ErrorCode;
import io.claudeflow.swarm.kit.error.SwarmException;
import io.claudeflow.swarm.kit.trace.TraceContext;
import io.claudeflow.swarm.mesh.hivemind.HivemindCommand;
import io.claudeflow.swarm.mesh.hivemind.TaskScripts;
import io.claudeflow.swarm.mesh.hivemind.TaskState;
import io.claudeflow.swarm.mesh.memory.MemoryCommand;
import io.claudeflow.swarm.mesh.memory.MemoryReply;
import io.claudeflow.swarm.operator.mesh.ledger.HivemindClient;
import io.claudeflow.swarm.operator.mesh.memory.MemoryGateway;
import io.claudeflow.swarm.operator.mesh.memory.UploadUse;
import io.claudeflow.swarm.taskjson.SpecScripts;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** Passes {@code spec.rerun} of a SwarmTask that has ended to the ledger. */
final class TaskRerun {
    private TaskRerun() {}

    /** Null: the spec has none. */
    static @Nullable Integer number(SwarmTask task) {
        return task.getSpec().rerun() == null ? null : task.getSpec().rerun().number();
    }

    /** Whether the spec asks for a rerun that the final status does not know of. */
    static boolean wanted(SwarmTask task) {
        return Objects.requireNonNullElse(number(task), 0) > Objects.requireNonNullElse(task.getStatus().rerun(), 0);
    }

    /** Whether the ledger has begun the rerun already, so that the final status is out of date. */
    static boolean begun(SwarmTask task, @Nullable TaskState state) {
        return state != null && wanted(task) && state.generation() > Objects
                .requireNonNullElse(task.getStatus().observedGeneration(), Long.MAX_VALUE);
    }

    /** Whether the task was cancelled before any of it ran, and the ledger does not have it. Its rerun is then a submission. */
    static boolean isFirstRun(SwarmTask task, @Nullable TaskState state) {
        return state == null && task.getStatus().phase() == Phase.CANCELLED && task.getStatus().startedAt() == null
                && !TaskSpecMapper.cancelled(task.getSpec()) && task.getSpec().schedule() == null;
    }

    /**
     * The corrections with which the task is to run again. They come from another SwarmTask, so that Kubernetes has checked the right to create
     * such a task, and its admission policies have seen the scripts. Blocks; throws Invalid.
     */
    static Map<String, String> corrections(SwarmTask task, Function<String, @Nullable SwarmTask> byName) {
        var from = Objects.requireNonNull(task.getSpec().rerun()).from();
        var earlier = task.getStatus().corrections();
        if (from == null) {
            return earlier;
        }
        var copy = byName.apply(from);
        if (copy == null) {
            throw new SwarmException(ErrorCode.INVALID,
                    "there is no SwarmTask " + from + "; create it, or remove spec.rerun.from");
        }
        var corrections = new HashMap<>(earlier);
        corrections.putAll(SpecScripts.corrections(SpecScripts.corrected(task.getSpec(), earlier), copy.getSpec()));
        return corrections;
    }

    /** Returns why the rerun is refused if the task's uploads are gone, or null. From then on, they stay until it ends. Blocks. */
    static @Nullable String lostInputs(SwarmTask task, MemoryGateway memory) {
        var uploads = List.copyOf(UploadUse.of(task));
        return !uploads.isEmpty()
                && memory.ask(new MemoryCommand.ClaimUploads(uploads)) instanceof MemoryReply.LostUploads(var gone)
                && !gone.isEmpty() ? JobLabel.inputsGone(UploadUse.job(task)) : null;
    }

    /** Blocks. Returns why the rerun is refused, or null. */
    static @Nullable String ask(SwarmTask task, Map<String, String> scripts, HivemindClient hivemind) {
        if (TaskSpecMapper.cancelled(task.getSpec())) {
            return "spec.cancel is true; remove that field when you raise spec.rerun.number, as swarm task retry does";
        }
        var rerun = Objects.requireNonNull(task.getSpec().rerun());
        var meta = task.getMetadata();
        var corrections = new HashMap<>(scripts);
        if (rerun.repairs() != null) {
            corrections.put(TaskScripts.REPAIRS, rerun.repairs().toString());
        }
        try {
            var command = new HivemindCommand.RerunTask(task.ledgerUid(), meta.getGeneration(),
                    Boolean.TRUE.equals(rerun.all()), rerun.parameters(),
                    TaskSpecMapper.budget(task.getSpec()), corrections, rerun.items());
            hivemind.ask(command, TraceContext.ofUid(task.ledgerUid()));
            return null;
        } catch (SwarmException e) {
            if (e.code().blame() != ErrorCode.Blame.USER) {
                throw e;
            }
            return e.getMessage() + (e.code().equals(ErrorCode.NOT_FOUND)
                    ? UploadUse.job(task)
                            .map(kind -> "; run the same swarm " + kind + " command again")
                            .orElse("; kubectl replace --force runs all of it as a new task")
                    : "");
        }
    }
}
