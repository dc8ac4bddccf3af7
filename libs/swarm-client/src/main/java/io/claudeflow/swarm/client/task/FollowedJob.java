package io.claudeflow.swarm.client.task;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.claudeflow.swarm.client.caller.Listener;
import io.claudeflow.swarm.client.kube.KubeApi;
import io.claudeflow.swarm.client.kube.KubeObject;
import io.claudeflow.swarm.kit.error.ErrorCode;
import io.claudeflow.swarm.kit.error.SwarmException;
import io.claudeflow.swarm.mesh.hivemind.PersonName;

/** One task of {@link FollowedJobs}, which orders the calls of its methods. They block. */
final class FollowedJob {
    private final KubeApi api;
    private final String key;
    private final boolean own;
    private volatile KubeObject task;
    private boolean marked;
    private boolean toldOfSuspension;

    /** What has become of a task at an interruption. */
    enum Fate {
        SUSPENDED,
        ENDED,
        AWAITED_BY_OTHERS,
        NOT_OWN,
        SUSPENDED_OTHERWISE
    }

    /** @param key that of this command among the {@link Waiters} */
    FollowedJob(KubeApi api, KubeObject task, String key) {
        this.api = api;
        this.task = task;
        this.key = key;
        own = Interrupted.isOwn(api, task);
    }

    KubeObject task() {
        return task;
    }

    /** Its name with the options that select its swarm. */
    String selected() {
        return task.name() + api.selection(task.namespace());
    }

    /** Notes that this command waits, in the place of those that have died, and resumes the user's interrupted job. */
    void update(KubeObject present, Listener listener) {
        task = present;
        var patch = JsonNodeFactory.instance.objectNode();
        var annotations = patch.withObject("/metadata/annotations");
        var waiters = Waiters.keys(present);
        boolean resumes = own && Interrupted.is(present);
        if (!marked && own) {
            waiters.stream().filter(other -> !isAlive(other)).forEach(annotations::putNull);
        }
        if (resumes || !marked && own) {
            Interrupted.lift(present, patch);
        }
        marked |= waiters.contains(key);
        if (!marked && (Interrupted.isOpen(present) || !annotations.isEmpty())) {
            annotations.put(key, Waiters.newLease());
            marked = true;
        }
        if (!annotations.isEmpty()) {
            send(patch);
        }
        boolean held = Interrupted.isSuspended(task) && Interrupted.isOpen(task);
        if (resumes && !held) {
            listener.say("swarmtask/" + task.name() + " goes on from where it was interrupted.");
        } else if (held && !toldOfSuspension) {
            listener.warn("swarmtask/" + task.name() + " stays suspended, because " + suspender()
                    + ", and this command waits for it. To resume it, set its spec.suspend to false, as with kubectl or in swarm console.");
        }
        toldOfSuspension = held;
    }

    private String suspender() {
        return Interrupted.is(task) && !own
                ? PersonName
                        .printable(task.map("metadata.annotations").getOrDefault(PersonName.ANNOTATION, "its owner"))
                        + " has interrupted it"
                : "somebody has set its spec.suspend";
    }

    void renew() {
        if (marked) {
            mark(true);
        }
    }

    void leave() {
        if (marked) {
            mark(false);
        }
    }

    /** Of several commands that are interrupted together, the last one to leave finds no other, and suspends the task. */
    Fate interrupt() {
        if (!Interrupted.isOpen(task)) {
            // The annotation stays, so that the same command finds the result.
            return Fate.ENDED;
        }
        mark(false);
        if (!Interrupted.isOpen(task)) {
            mark(own);
            return Fate.ENDED;
        } else if (Interrupted.isSuspended(task)) {
            return own && Interrupted.is(task) ? Fate.SUSPENDED : Fate.SUSPENDED_OTHERWISE;
        } else if (!own) {
            return Fate.NOT_OWN;
        } else if (Waiters.keys(task).stream().anyMatch(this::isAlive)) {
            return Fate.AWAITED_BY_OTHERS;
        }
        task = Interrupted.suspend(api, task);
        return Fate.SUSPENDED;
    }

    private boolean isAlive(String waiter) {
        return Waiters.isAlive(task, waiter, api.isLocal());
    }

    private void mark(boolean waits) {
        var patch = JsonNodeFactory.instance.objectNode();
        patch.withObject("/metadata/annotations").put(key, waits ? Waiters.newLease() : null);
        send(patch);
    }

    private void send(ObjectNode patch) {
        try {
            task = api.patch(TaskPaths.of(task), patch);
        } catch (SwarmException e) {
            // The right to read a task is enough to wait for it.
            if (!e.code().equals(ErrorCode.FORBIDDEN) || patch.has("spec")) {
                throw e;
            }
        }
    }
}
