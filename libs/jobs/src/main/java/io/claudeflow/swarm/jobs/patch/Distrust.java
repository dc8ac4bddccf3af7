package io.claudeflow.swarm.jobs.patch;

import com.fasterxml.jackson.databind.JsonNode;
import io.claudeflow.swarm.client.caller.Listener;
import io.claudeflow.swarm.client.caller.Phrases;
import io.claudeflow.swarm.client.kube.KubeApi;
import io.claudeflow.swarm.client.kube.KubeObject;
import io.claudeflow.swarm.client.task.NamedTask;
import io.claudeflow.swarm.client.task.Services;
import io.claudeflow.swarm.kit.error.ErrorCode;
import io.claudeflow.swarm.kit.error.SwarmException;
import io.claudeflow.swarm.mesh.hivemind.Proof;
import io.claudeflow.swarm.mesh.hivemind.StepKey;
import io.claudeflow.swarm.workspace.check.DroppedCode;
import io.claudeflow.swarm.workspace.files.Changes;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Why a patch is applied only if a person says yes: it weakens the check, drops code, or has an objection.
 *
 * @param reasons sentences for people; empty: the patch is trusted
 */
public record Distrust(List<String> reasons) {
    public static final Distrust NONE = new Distrust(List.of());

    /** The patch of a follow-up includes the earlier patches, unless a pull request has got these already. */
    public static Distrust of(KubeObject task) {
        var reasons = new ArrayList<>(ofVerdict(task.json().at("/status/proof")).reasons());
        if (!task.json().path("spec").has("pullRequest")) {
            EarlierVerdicts.recorded(task).forEach(verdict -> reasons.add("It includes the patch of " + verdict));
        }
        return new Distrust(List.copyOf(reasons));
    }

    /**
     * Also reads the patch of a prompt without candidates, because its status does not tell whether it drops code. Throws if that patch
     * cannot be read, because nobody may take it for a trusted one.
     */
    public static Distrust ofEnded(KubeApi api, KubeObject ended, NamedTask.Lookup lookup) throws InterruptedException {
        return ofEnded(ended, () -> {
            var task = new NamedTask(ended.name(), ended, lookup.get().swarm());
            try (var memory = Services.memory(api, task.swarm());
                    var changes = new TaskChanges(memory)) {
                return withoutVerdict(ended, changes.read(task, null));
            }
        });
    }

    /**
     * Judges the patch of a task, or that of one of its steps. A candidate that has not won may have failed its check or its review.
     *
     * @param apply false if the patch is only printed for a person who has chosen that step already
     */
    public static Distrust ofPatch(KubeApi api, NamedTask task, @Nullable String step, Changes patch, boolean apply)
            throws IOException, InterruptedException {
        var resource = task.resource();
        var winner = task.winner();
        if (resource != null && step == null && winner.isEmpty()) {
            return withoutVerdict(resource, patch);
        }
        var distrust = resource == null ? NONE : of(resource);
        if (resource == null) {
            try (var hivemind = Services.hivemind(api, task.swarm())) {
                var status = hivemind.get(task.path());
                winner = status.at("/vote/winner").asText();
                distrust = ofVerdict(status.path("proof"));
            }
        }
        if (step == null || !StepKey.makesPatch(step) || step.equals(winner)) {
            return distrust;
        }
        return apply
                ? new Distrust(List.of(step + (step.startsWith(StepKey.PART)
                        ? " is only one part of a patch, and was neither checked nor reviewed alone."
                        : " has not won, so its patch may have failed its check or its review.")))
                : NONE;
    }

    /** Reads a patch, and looks for dropped code. */
    interface Examination {
        Distrust run() throws IOException, InterruptedException;
    }

    static Distrust ofEnded(KubeObject ended, Examination examination) throws InterruptedException {
        var recorded = of(ended);
        boolean hasPatch = ended.json().at("/status/data").findValuesAsText("kind").contains("changes");
        if (recorded.exists() || !hasPatch || !isPrompt(ended) || !ended.text("status.decision.winner").isEmpty()) {
            return recorded;
        }
        try {
            return examination.run();
        } catch (IOException | SwarmException e) {
            if (SwarmException.hasCode(e, ErrorCode.INVALID)) {
                // The steps contradict each other, so the task has no single patch. The patch of a step is examined when somebody chooses it.
                return NONE;
            }
            throw new SwarmException(e instanceof SwarmException known ? known.code() : ErrorCode.UNAVAILABLE,
                    ended.name() + " has completed, but its patch could not be examined: " + e.getMessage());
        }
    }

    private static boolean isPrompt(KubeObject task) {
        return task.text("spec.executor").equals("llm");
    }

    /** @param proof has the fields of {@code status.proof}, or is missing */
    public static Distrust ofVerdict(JsonNode proof) {
        return Proof.distrusts(proof.path("reason").asText(), proof.path("review").asText())
                ? new Distrust(List.of(VerdictLines.message(proof)))
                : NONE;
    }

    /** A prompt without candidates has no verdict and no review, but its model can drop code too. A script does only what its author has written. */
    public static Distrust withoutVerdict(KubeObject task, Changes patch) throws IOException {
        return isPrompt(task)
                ? new Distrust(
                        DroppedCode.withoutReview(patch, task.text("spec.task"), task.map("spec.parameters"))
                                .stream()
                                .toList())
                : NONE;
    }

    public boolean exists() {
        return !reasons.isEmpty();
    }

    /** Prints the reasons. A long patch pushes them out of the window, so call it after the patch. */
    public void explain(Listener listener) {
        listener.alert("The swarm distrusts this patch, so only a person's yes applies it.");
        reasons.forEach(reason -> listener.say("  " + Phrases.printable(reason)));
    }

    /** Prints the reasons, and asks the person at the terminal. Returns false for a script. */
    public boolean isOverruled(Listener listener) {
        explain(listener);
        return listener.confirm("Apply it all the same?");
    }

    /**
     * Prints the commands with which a person reads the patch and says yes.
     *
     * @param diff the {@code swarm task diff} of this patch
     * @param folder a command that changes to the task's folder, followed by {@code &&}; empty: the user is there
     * @param intoFolder whether the task has got a folder, and not a repository on a server
     */
    public static void sayCommands(Listener listener, String diff, String folder, boolean intoFolder) {
        listener.say("No file was changed. To read the patch: " + diff);
        listener.say("If you have read it and want it, say yes with: " + folder + diff
                + (intoFolder ? " --apply --yes" : " --yes | git apply"));
    }
}
