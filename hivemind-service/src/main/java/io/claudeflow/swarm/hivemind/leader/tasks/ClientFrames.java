package io.claudeflow.swarm.hivemind.leader.tasks;

import io.claudeflow.swarm.hivemind.ledger.TaskWarnings;
import io.claudeflow.swarm.hivemind.ledger.task.Outcome;
import io.claudeflow.swarm.hivemind.ledger.task.Task;
import io.claudeflow.swarm.kit.http.UnreadableRequestException;
import io.claudeflow.swarm.mesh.task.v1.Accepted;
import io.claudeflow.swarm.mesh.task.v1.Finished;
import io.claudeflow.swarm.mesh.task.v1.Refused;
import io.claudeflow.swarm.mesh.task.v1.Rejected;
import io.claudeflow.swarm.mesh.task.v1.TaskEnd;
import io.claudeflow.swarm.mesh.task.v1.TaskFrame;
import io.claudeflow.swarm.mesh.task.v1.Welcome;
import io.claudeflow.swarm.mesh.task.v1.Work;
import io.claudeflow.swarm.taskjson.FrameFields;
import io.claudeflow.swarm.taskjson.SubmittedTask;
import io.claudeflow.swarm.voting.Decision;
import org.jspecify.annotations.Nullable;

/** Converts between the clients' protocol and the ledger's records. */
final class ClientFrames {
    private ClientFrames() {}

    /**
     * The task, with every default resolved.
     *
     * @throws IllegalArgumentException if the frame cannot be read
     * @throws SwarmException if the task is refused
     */
    static SubmittedTask task(Work work, boolean person) {
        if (work.getJson().isEmpty()) {
            return new SubmittedTask(null, "", FrameFields.plan(work, person).orThrow());
        }
        var others = work.toBuilder().clearJson();
        if (others.getExecutor().equals("json")) {
            others.clearExecutor();
        }
        if (others.build().getSerializedSize() > 0) {
            throw new IllegalArgumentException(
                    "work.json: does not go with other fields of work; move them into the JSON");
        }
        try {
            var task = SubmittedTask.read(work.getJsonBytes().toByteArray(), person);
            if (task.requestId() != null) {
                throw new IllegalArgumentException(
                        "requestId: is not used over gRPC, where the session and the request's number identify a task");
            }
            return task;
        } catch (UnreadableRequestException e) {
            throw new IllegalArgumentException(e.getMessage(), e);
        }
    }

    static TaskFrame welcome(int leader, int credit) {
        return TaskFrame.newBuilder()
                .setWelcome(Welcome.newBuilder().setLeads(true).setLeader(leader).setCredit(credit))
                .build();
    }

    static TaskFrame refused(String code, String message) {
        return TaskFrame.newBuilder().setRefused(Refused.newBuilder().setCode(code).setMessage(message)).build();
    }

    static TaskFrame accepted(long request, String taskUid, boolean duplicate) {
        return TaskFrame.newBuilder()
                .setAccepted(Accepted.newBuilder().setRequest(request).setTaskUid(taskUid).setDuplicate(duplicate))
                .build();
    }

    static TaskFrame rejected(long request, String code, String message) {
        return TaskFrame.newBuilder()
                .setRejected(Rejected.newBuilder().setRequest(request).setCode(code).setMessage(message))
                .build();
    }

    static TaskFrame finished(long request, Task task, Outcome outcome, @Nullable Decision decision) {
        var finished = Finished.newBuilder()
                .setRequest(request)
                .setTaskUid(task.uid())
                .setEnd(switch (outcome.phase()) {
                    case COMPLETED -> TaskEnd.COMPLETED;
                    case CANCELLED -> TaskEnd.CANCELLED;
                    case FAILED, PENDING, RUNNING, SUSPENDED -> TaskEnd.FAILED;
                })
                .setTruncated(outcome.truncated())
                .setAttempts(task.root().begun())
                .addAllWarnings(TaskWarnings.of(task, decision));
        var exitCode = task.root().exitCode();
        if (exitCode != null) {
            finished.setExitCode(exitCode);
        }
        if (outcome.result() != null) {
            finished.setResult(outcome.result());
        }
        if (outcome.reason() != null) {
            finished.setReason(outcome.reason());
            if (outcome.message() != null) {
                finished.setMessage(outcome.message());
            }
        }
        return TaskFrame.newBuilder().setFinished(finished).build();
    }

    /** The task has ended, and its result is no longer known. */
    static TaskFrame forgotten(long request, String taskUid) {
        return TaskFrame.newBuilder()
                .setFinished(Finished.newBuilder()
                        .setRequest(request)
                        .setTaskUid(taskUid)
                        .setReason("Forgotten")
                        .setMessage("the ledger has forgotten how it ended: it was settled, or ended long ago"))
                .build();
    }
}
