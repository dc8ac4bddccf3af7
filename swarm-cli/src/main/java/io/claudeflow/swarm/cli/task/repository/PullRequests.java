package io.claudeflow.swarm.cli.task.repository;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.claudeflow.swarm.cli.adapter.kube.KubeObject;
import java.util.List;
import java.util.stream.Stream;

/** Reads what has become of the pull request of a SwarmTask. Pure. */
public final class PullRequests {
    private PullRequests() {}

    /** The word in {@code status.pullRequest.state}; empty while the task works, and if it has no pull request. */
    public static String state(KubeObject task) {
        return task.text("status.pullRequest.state");
    }

    /** Whether the work has completed although the task has not, so that it has a result and a patch. */
    public static boolean isUndelivered(KubeObject task) {
        return state(task).equals("Delivering") || state(task).equals("Failed");
    }

    /** The address, or why there is none and what to do. Empty for a task that has not asked for a pull request. */
    public static List<String> outcome(KubeObject ended) {
        if (!ended.json().path("spec").has("pullRequest")) {
            return List.of();
        }
        if (state(ended).equals("Delivered")) {
            return List.of("Pull request: " + ended.text("status.pullRequest.url"));
        }
        if (ended.text("status.phase").equals("Cancelled")) {
            return List.of("There is no pull request, because the task was cancelled.");
        }
        return switch (state(ended)) {
            case "NoChanges" -> List.of("There is no pull request, because no file has changed.");
            case "Refused" -> List.of("There is no pull request. The work has not begun, so no model was called.",
                    "To go on after you have corrected that: swarm task retry " + ended.name()
                            + ", or with another token: swarm task submit --from " + ended.name()
                            + " --token-env NAME");
            case "Failed" -> undelivered(ended);
            default -> List.of("There is no pull request, because the work has failed.");
        };
    }

    private static List<String> undelivered(KubeObject task) {
        var url = task.text("status.pullRequest.url");
        var place = url.isEmpty() ? "." : ": " + url;
        var diff = "To get its changes: swarm task diff " + task.name() + " | git apply";
        var anew = "To do the work again for a new pull request: swarm task submit --from " + task.name();
        return switch (task.condition("Failed").map(KubeObject.Condition::reason).orElse("")) {
            case "PullRequestClosed" ->
                List.of("The patch was not delivered, because its pull request is closed" + place, anew, diff);
            case "BranchChanged" -> List.of(
                    "The patch was not delivered, because somebody else has committed to its branch" + place, anew,
                    diff);
            default -> List.of("The work is done, but its patch was not delivered.",
                    "To repeat only the delivery: swarm task retry " + task.name(), diff);
        };
    }

    /** Makes the spec of a follow-up add its commit to the pull request of that task. Call it before the input is pinned to a commit. */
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
