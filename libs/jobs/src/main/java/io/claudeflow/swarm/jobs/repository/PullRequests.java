package io.claudeflow.swarm.jobs.repository;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.claudeflow.swarm.client.kube.KubeObject;
import io.claudeflow.swarm.client.task.Tasks;
import java.util.List;
import java.util.stream.Stream;

/** Reads what has become of the pull request of a SwarmTask. Pure. */
public final class PullRequests {
    private static final String PATCH_DISTRUSTED = "PatchDistrusted";

    private PullRequests() {}

    /** Whether the task's patch is delivered only if a person says yes. */
    public static boolean awaitsConsent(KubeObject task) {
        return state(task).equals("Failed") && reason(task).equals(PATCH_DISTRUSTED);
    }

    /** The word in {@code status.pullRequest.state}; empty while the task works, and if it has no pull request. */
    public static String state(KubeObject task) {
        return task.text("status.pullRequest.state");
    }

    /** Whether the work has completed although the task has not, so that it has a result and a patch. */
    public static boolean isUndelivered(KubeObject task) {
        return state(task).equals("Delivering") || state(task).equals("Failed");
    }

    /** The address, or why there is none and what to do. Empty for a task that has not asked for a pull request. */
    public static List<String> outcome(KubeObject ended, String selection) {
        if (!ended.json().path("spec").has("pullRequest")) {
            return List.of();
        }
        if (state(ended).equals("Delivered")) {
            return List.of("Pull request: " + ended.text("status.pullRequest.url"));
        }
        if (ended.text("status.phase").equals("Cancelled")) {
            return List.of(addsCommit(ended)
                    ? "No commit was added to the pull request, because the task was cancelled."
                    : "There is no pull request, because the task was cancelled.");
        }
        var nothing = addsCommit(ended) ? "No commit was added to the pull request" : "There is no pull request";
        if (addsCommit(ended) && state(ended).equals("Refused") && reason(ended).equals("BranchChanged")) {
            return List.of(nothing + ". The work has not begun, so no model was called.", anew(ended, selection));
        }
        return switch (state(ended)) {
            // An earlier run of its schedule may have opened one.
            case "NoChanges" ->
                List.of((addsCommit(ended) ? nothing : "No pull request was opened")
                        + ", because no file has changed.");
            case "Refused" -> List.of(nothing + ". The work has not begun, so no model was called.",
                    "To go on after you have corrected that: swarm task retry " + ended.name() + selection
                            + ", or with another token: swarm task submit --from " + ended.name() + selection
                            + " --token-env NAME");
            case "Failed" -> undelivered(ended, selection);
            default -> List.of(nothing + ", because the work has failed.");
        };
    }

    private static boolean addsCommit(KubeObject task) {
        return task.json().at("/spec/pullRequest").has("number");
    }

    private static String reason(KubeObject task) {
        return task.condition("Failed").map(KubeObject.Condition::reason).orElse("");
    }

    private static String anew(KubeObject task, String selection) {
        return "To do the work again "
                + (addsCommit(task) ? "on the last commit of its branch" : "for a new pull request")
                + ": swarm task submit --from " + task.name() + selection;
    }

    private static List<String> undelivered(KubeObject task, String selection) {
        var url = task.text("status.pullRequest.url");
        var place = url.isEmpty() ? "." : ": " + url;
        var diff = "To get its changes: swarm task diff " + task.name() + selection + " | git apply";
        var anew = anew(task, selection);
        return switch (reason(task)) {
            case "PullRequestClosed" ->
                List.of("The patch was not delivered, because its pull request is closed" + place,
                        addsCommit(task)
                                ? "If you reopen it, you can deliver the patch with: swarm task retry " + task.name()
                                        + selection
                                : anew,
                        diff);
            case PATCH_DISTRUSTED -> List.of(
                    "The swarm distrusts this patch, so only a person's yes delivers it. To read it: swarm task diff "
                            + task.name() + selection,
                    "If you have read it and want it, say yes with: swarm task retry " + task.name() + selection
                            + " --yes --wait");
            case "BranchChanged" -> List.of(
                    "The patch was not delivered, because somebody else has committed to its branch" + place, anew,
                    diff);
            default -> List.of("The work is done, but its patch was not delivered.",
                    "To repeat only the delivery: swarm task retry " + task.name() + selection, diff);
        };
    }

    /**
     * Makes the spec of a follow-up work on the last commit of that task's pull request, and add one commit to it. Returns false, and changes nothing,
     * if the task has no pull request.
     */
    public static boolean continueOnBranch(ObjectNode spec, KubeObject task) {
        var number = task.json().at(addsCommit(task) ? "/spec/pullRequest/number" : "/status/pullRequest/number");
        if (number.isMissingNode() || !(spec.path("pullRequest") instanceof ObjectNode pullRequest)) {
            return false;
        }
        pullRequest.put("number", number.asLong()).put("branch", task.text("status.pullRequest.branch"));
        Tasks.followBranch(spec);
        return true;
    }

    /** Gives a follow-up the branch and the base of a task that has opened no pull request. Call it before the input is pinned to a commit. */
    public static void continueIn(ObjectNode spec, KubeObject task) {
        if (spec.path("pullRequest") instanceof ObjectNode pullRequest) {
            // A task without changes may have no base in its status, and the pinned input no longer names a branch.
            var ref = spec.at("/inputs/0/git/ref").asText();
            if (!pullRequest.has("base") && !ref.isEmpty() && !ref.matches("HEAD|[0-9a-f]{40}|[0-9a-f]{64}")) {
                pullRequest.put("base", ref);
            }
            Stream.of("branch", "base")
                    .filter(field -> !task.text("status.pullRequest." + field).isEmpty())
                    .forEach(field -> pullRequest.put(field, task.text("status.pullRequest." + field)));
        }
    }
}
