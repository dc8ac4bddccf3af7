package io.claudeflow.swarm.client.task;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.claudeflow.swarm.client.caller.Listener;
import io.claudeflow.swarm.client.kube.KubeApi;
import io.claudeflow.swarm.client.kube.KubeObject;
import io.claudeflow.swarm.kit.text.JsonTree;
import io.claudeflow.swarm.kit.text.Sha256;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Finds the unfinished tasks that keep their results under the same name as a new one, or that fix the same folder for the same person, so that the
 * same command again does not pay a second time. A task also counts if it has a patch which its command has not lived to hand over.
 */
public final class RunningTwins {
    /** A hash of {@code spec.reuse}, which may be too long for a label. */
    private static final String REUSE_LABEL = "swarm.claudeflow.io/reuse";
    /** A hash of the person and the {@link TaskFolder}. */
    private static final String FOLDER_LABEL = "swarm.claudeflow.io/folder-digest";
    private static final String SPEC_ANNOTATION = "swarm.claudeflow.io/spec-digest";
    private static final int LABEL_CHARS = 32;

    private final KubeApi api;
    private final Listener listener;
    private boolean found;

    public RunningTwins(KubeApi api, Listener listener) {
        this.api = api;
        this.listener = listener;
    }

    /** Whether a running task has taken the place of the new one. */
    public boolean found() {
        return found;
    }

    /** Marks a task that is about to be created, and returns a running one that does the same. It warns of one that does only some of it. */
    Optional<KubeObject> of(ObjectNode task, String namespace) {
        var spec = task.path("spec");
        var annotations = task.withObject("/metadata/annotations");
        boolean reuses = spec.has("reuse");
        if (!reuses && !annotations.has(TaskFolder.ANNOTATION) || spec.has("schedule")) {
            return Optional.empty();
        }
        var key = reuses ? REUSE_LABEL : FOLDER_LABEL;
        var label = Sha256
                .hex(reuses
                        ? spec.path("reuse").asText()
                        : api.person() + "\n" + annotations.path(TaskFolder.ANNOTATION).asText())
                .substring(0, LABEL_CHARS);
        // A job of release 0.5.0 does the same work without an expiry.
        ObjectNode work = spec.<ObjectNode>deepCopy().without("ttlSecondsAfterFinished");
        if (work.path("consensus") instanceof ObjectNode consensus) {
            // It only repeats the budget.
            consensus.remove("growingBudget");
        }
        var released = Sha256.hex(JsonTree.text(work));
        // Only a terminal sets this field, and a script has to go on with a job that has begun there.
        if (work.path("consensus") instanceof ObjectNode consensus) {
            consensus.remove("stopIfMissing");
        }
        var digest = Sha256.hex(JsonTree.text(work));
        task.withObject("/metadata/labels").put(key, label);
        annotations.put(SPEC_ANNOTATION, digest);
        var running = api.list(TaskPaths.all(namespace) + KubeApi.query(Map.of("labelSelector", key + "=" + label)))
                .stream()
                .filter(other -> Interrupted.isOpen(other) || !reuses && hasUndeliveredPatch(other))
                // Nobody but its owner resumes an interrupted job.
                .filter(other -> !Interrupted.is(other) || Interrupted.isOwn(api, other))
                .filter(other -> other.refusal().isEmpty()
                        && other.text("metadata.deletionTimestamp").isEmpty())
                .toList();
        var name = task.at("/metadata/name").asText();
        var twin = running.stream()
                .filter(other -> List.of(digest, released)
                        .contains(other.map("metadata.annotations").getOrDefault(SPEC_ANNOTATION, ""))
                        && (name.isEmpty() || name.equals(other.name())))
                .findFirst();
        found = twin.isPresent();
        twin.filter(same -> !Interrupted.is(same))
                .ifPresent(same -> listener.say("swarmtask/" + same.name()
                        + (Interrupted.isOpen(same) ? " is doing" : " has done")
                        + " the same work already, so no second task is created"));
        if (!found) {
            running.forEach(other -> tellOfRelative(other, reuses));
        }
        return twin;
    }

    private static boolean hasUndeliveredPatch(KubeObject task) {
        var status = TaskView.ofResource(task).status();
        return status.phase().equals("Completed") && status.result().hasChanges() && Interrupted.isUndelivered(task);
    }

    private void tellOfRelative(KubeObject other, boolean reuses) {
        var cancel = "swarm task cancel " + other.name() + api.selection(other.namespace());
        if (Interrupted.is(other)) {
            listener.say("swarmtask/" + other.name()
                    + " was interrupted, but has other files or options, so it stays suspended; to give it up: "
                    + cancel);
        } else if (reuses) {
            listener.warn("swarmtask/" + other.name()
                    + " still runs with the same --reuse, so both may pay for the same items; to stop it: " + cancel);
        }
    }
}
