package io.claudeflow.swarm.client.task;

import com.fasterxml.jackson.databind.JsonNode;
import io.claudeflow.swarm.client.kube.KubeObject;
import io.claudeflow.swarm.mesh.codes.TaskCodes;
import io.claudeflow.swarm.mesh.hivemind.DataPiece;
import io.claudeflow.swarm.mesh.hivemind.Proof;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The status of a task, which is the same whether it was read from a SwarmTask or from the hive-mind's HTTP API. A text that the status
 * does not have is empty.
 *
 * @param reason the code of a failure, such as {@code TimedOut}
 * @param exitCode the script's exit code, or 0 if there is none
 * @param progress the progress in percent, or null if the task has reported none
 * @param candidates null if the task has no candidates
 * @param waitingCall the id of the first tool call that waits for approval
 * @param inputRequired whether the task waits for a person
 * @param reuse null if the task does not reuse results
 * @param usage null if the task has called no model
 * @param codes the {@link TaskCodes} that apply to it
 */
public record TaskStatus(String phase, String reason, String message, int exitCode, Execution execution,
        @Nullable Integer progress, @Nullable Candidates candidates, String waitingCall, boolean inputRequired,
        Result result, List<String> warnings, @Nullable Reuse reuse, @Nullable TokenUsage usage, Set<String> codes,
        Items items) {
    private static final Set<String> FINAL_PHASES = Set.of("Completed", "Failed", "Cancelled");

    /** Where the task runs, which attempt this is, and how long it took. */
    public record Execution(List<String> agents, int attempt, String duration) {}

    /** The winner is empty until a candidate has won, and the sentence on its proof is empty unless the vote had one. */
    public record Candidates(String winner, String proof, boolean distrusted, boolean stopIfPassing) {}

    /** What the task has produced. A truncated text has only the beginning and the end of the result. */
    public record Result(String text, boolean truncated, boolean hasSubtasks, boolean hasChanges) {}

    /** How many items got an earlier result, and how many ran. */
    public record Reuse(int reused, int ran) {}

    /**
     * How the items of a task have ended. The counts are 0 until the task has ended.
     *
     * @param firstFailure the message without the count of failed items; empty unless the task has failed because a subtask has
     * @param toCheckWarning the warning that counts the items to check
     */
    public record Items(int failed, int toCheck, String firstFailure, String toCheckWarning) {}

    /** Reads the status of a SwarmTask. */
    public static TaskStatus ofResource(KubeObject task) {
        var status = task.json().path("status");
        var failed = task.condition("Failed");
        var message = task.text("status.message");
        if (message.isEmpty()) {
            message = FINAL_PHASES.contains(task.text("status.phase"))
                    ? failed.map(KubeObject.Condition::message).orElse("")
                    : whyNotAccepted(task);
        }
        var candidates = status.has("decisionId")
                ? new Candidates(task.text("status.decision.winner"), task.text("status.proof.message"),
                        Proof.distrusts(task.text("status.proof.reason"), task.text("status.proof.review")),
                        task.json().at("/spec/consensus/stopIfPassing").asBoolean())
                : null;
        return read(status, failed.map(KubeObject.Condition::reason).orElse(""), message, candidates,
                task.holds("InputRequired"), !task.texts("spec.subtasks").isEmpty());
    }

    /** Reads the answer to {@code GET /v1/tasks/UID}. */
    public static TaskStatus ofHttp(JsonNode task) {
        var candidates = task.has("vote")
                ? new Candidates(task.at("/vote/winner").asText(""), task.at("/proof/message").asText(""),
                        Proof.distrusts(task.at("/proof/reason").asText(), task.at("/proof/review").asText()), false)
                : null;
        return read(task, task.path("reason").asText(""), task.path("message").asText(""), candidates,
                task.path("inputRequired").asBoolean(), false);
    }

    /** Reads the fields that have the same name in both APIs. */
    private static TaskStatus read(JsonNode status, String reason, String message, @Nullable Candidates candidates,
            boolean inputRequired, boolean declaresSubtasks) {
        // The field attempts counts the attempts of all steps together. For a task of several steps, people count how often they have started it.
        boolean severalSteps = declaresSubtasks || !status.path("subtasks").isEmpty() || candidates != null;
        int attempt = severalSteps ? status.path("rerun").asInt() + 1 : status.path("attempts").asInt();
        var execution = new Execution(texts(status.path("assignedAgents")), attempt,
                status.path("duration").asText(""));
        var result = new Result(status.path("result").asText(""), status.path("resultTruncated").asBoolean(),
                status.has("subtasks"), RecordedData.of(status, DataPiece.Kind.CHANGES).pieces() > 0);
        var reuse = status.has("reuse")
                ? new Reuse(status.at("/reuse/reused").asInt(), status.at("/reuse/ran").asInt())
                : null;
        var phase = status.path("phase").asText("");
        return new TaskStatus(phase, phase.equals("Failed") ? reason : "", message, status.path("exitCode").asInt(),
                execution,
                status.hasNonNull("progress") ? Integer.valueOf(status.path("progress").asInt()) : null, candidates,
                status.at("/approvals/0/id").asText(""), inputRequired, result, texts(status.path("warnings")), reuse,
                TokenUsage.of(status.path("usage")).orElse(null), codes(status), items(status));
    }

    /** Reads the {@link TaskCodes} of a status, also if an earlier release has stored only a message. */
    public static Set<String> codes(JsonNode status) {
        return Stream
                .concat(texts(status.path("codes")).stream(), ReleasedStatus.codes(status.path("message").asText("")))
                .collect(Collectors.toSet());
    }

    private static Items items(JsonNode status) {
        var items = status.path("items");
        return items.isObject()
                ? new Items(items.path("failed").asInt(), items.path("toCheck").asInt(),
                        items.path("firstFailure").asText(""), items.path("toCheckWarning").asText(""))
                : ReleasedStatus.items(status.path("message").asText(""), texts(status.path("warnings")));
    }

    private static String whyNotAccepted(KubeObject task) {
        return task.conditions()
                .stream()
                .filter(condition -> condition.status().equals("False")
                        && (condition.type().equals("ClusterResolved") || condition.type().equals("Accepted")))
                .map(KubeObject.Condition::message)
                .findFirst()
                .orElse("");
    }

    private static List<String> texts(JsonNode array) {
        return array.valueStream().map(JsonNode::asText).toList();
    }

    public boolean hasEnded() {
        return FINAL_PHASES.contains(phase);
    }

    /** Whether {@code consensus.stopIfPassing} has ended a SwarmTask. Its message cannot tell, because the delivery of a pull request replaces that. */
    public boolean stoppedAsPassing() {
        return phase.equals("Completed") && candidates != null && candidates.stopIfPassing() && winner().isEmpty()
                && usage == null && !result.hasChanges();
    }

    /** Whether {@code consensus.stopIfMissing} has ended the task. */
    public boolean stoppedAsMissing() {
        return phase.equals("Failed") && codes.contains(TaskCodes.CHECK_LACKS_DEPENDENCY);
    }

    /** The calls of models so far. */
    public long calls() {
        return usage == null ? 0 : usage.calls();
    }

    public boolean waitsForService() {
        return codes.contains(TaskCodes.WAITING_FOR_SERVICE);
    }

    /** The task's message if a step waits for a service, and otherwise an empty text. */
    public String serviceWait() {
        return waitsForService() ? message : "";
    }

    public boolean hasCandidates() {
        return candidates != null;
    }

    /** The candidate that has won, or an empty text. */
    public String winner() {
        return candidates == null ? "" : candidates.winner();
    }

    /** The sentence that says whether the patch that has won is proven, or an empty text. */
    public String proof() {
        return candidates == null ? "" : candidates.proof();
    }

    /** Whether the winner's patch is applied only if a person says yes. */
    public boolean isDistrusted() {
        return candidates != null && candidates.distrusted();
    }
}
