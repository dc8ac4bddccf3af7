package io.claudeflow.swarm.client.task;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.claudeflow.swarm.api.v1alpha1.task.Interruption;
import io.claudeflow.swarm.client.kube.KubeApi;
import io.claudeflow.swarm.client.kube.KubeObject;
import io.claudeflow.swarm.mesh.hivemind.PersonName;
import java.time.Instant;
import java.time.temporal.ChronoUnit;

/** Recognises, makes and lifts the suspension of a job whose command was interrupted. */
public final class Interrupted {
    private Interrupted() {}

    /** False for a task that has ended, and for one that somebody has suspended in another way. */
    public static boolean is(KubeObject task) {
        return isSuspended(task) && isOpen(task)
                && Interruption.holds(task.map("metadata.annotations"), generation(task));
    }

    /** Whether the user of that client has submitted the task. */
    public static boolean isOwn(KubeApi api, KubeObject task) {
        return api.person().equals(task.map("metadata.annotations").get(PersonName.ANNOTATION));
    }

    /** Whether a command has waited for the task, and has not lived to hand over its result. */
    public static boolean isUndelivered(KubeObject task) {
        return task.map("metadata.annotations").containsKey(Interruption.GENERATION) || !Waiters.keys(task).isEmpty();
    }

    /** Whether a command has lately said that it waits for the task. */
    public static boolean isAwaited(KubeObject task) {
        return Waiters.keys(task).stream().anyMatch(key -> Waiters.isAlive(task, key, false));
    }

    /** Whether it has neither ended nor been told to. */
    public static boolean isOpen(KubeObject task) {
        return TaskEnd.of(task).isEmpty() && !task.json().at("/spec/cancel").asBoolean();
    }

    public static boolean isSuspended(KubeObject task) {
        return task.json().at("/spec/suspend").asBoolean();
    }

    /** Suspends a task that has just been read, and that is not suspended. */
    public static KubeObject suspend(KubeApi api, KubeObject task) {
        var patch = JsonNodeFactory.instance.objectNode();
        patch.putObject("spec").put("suspend", true);
        patch.withObject("/metadata/annotations")
                .put(Interruption.GENERATION, Long.toString(generation(task) + 1))
                .put(Interruption.TIME, Instant.now().truncatedTo(ChronoUnit.SECONDS).toString());
        return api.patch(TaskPaths.of(task), patch);
    }

    /** Adds to a merge patch what resumes the task if it is interrupted, and what removes the annotations in any case. */
    static void lift(KubeObject task, ObjectNode patch) {
        if (is(task)) {
            patch.putObject("spec").put("suspend", false);
        }
        if (task.map("metadata.annotations").containsKey(Interruption.GENERATION)) {
            patch.withObject("/metadata/annotations").putNull(Interruption.GENERATION).putNull(Interruption.TIME);
        }
    }

    private static long generation(KubeObject task) {
        return task.json().at("/metadata/generation").asLong();
    }
}
