package io.claudeflow.swarm.jobs.patch;

import com.fasterxml.jackson.databind.JsonNode;
import io.claudeflow.swarm.client.caller.Phrases;
import io.claudeflow.swarm.client.task.LedgerTask;
import io.claudeflow.swarm.mesh.hivemind.Proof;
import io.claudeflow.swarm.mesh.hivemind.StepKey;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;

/**
 * What a candidate has done so far, for the command and the console. A text that is unknown is empty.
 *
 * @param check passed or failed
 * @param tokens the input and the output of all its turns, as its provider has counted them
 * @param failedRounds why its check has failed in each earlier round
 * @param proof proven or not proven
 * @param proofMessage the sentence that says why
 * @param turn what is known of its model and of the end of its turn
 */
public record Candidate(String name, String agent, String phase, String check, String message, long patchBytes,
        int turns, long tokens, String lastCommand, List<String> failedRounds, String proof, String proofMessage,
        Turn turn) {
    public static final String IN_REVIEW = "in review";
    public static final String ACCEPTED = "accepted";
    private static final String NOT_REVIEWED = "not reviewed";
    static final Set<String> ENDED = Set.of("Completed", "Failed", "Cancelled", "Skipped");
    private static final int MAX_SHOWN_CHARS = 200;

    /**
     * @param answer the last thing that its model has said without calling a tool
     * @param whyNot why it did not count, if the candidates take turns; it continues the word "because"
     * @param review in review, accepted, objection or not reviewed
     * @param changedNoFile whether it had to change files, and has answered without a change
     * @param findings the lines of its failed check's output that name a file of the inputs
     * @param merge whether its patch is the merged parts of a divided fix, and not the work of one conversation
     */
    public record Turn(String model, String answer, String whyNot, String review, String reviewer,
            boolean changedNoFile, int findings, boolean merge) {}

    /** None if the task has no candidates, or the ledger no longer has it. */
    public static List<Candidate> all(LedgerTask.State state) {
        return state.task()
                .at("/vote/candidates")
                .valueStream()
                .map(json -> of(json, state))
                .toList();
    }

    /** The path of the step that reviews a candidate's patch. */
    public static String reviewOf(String candidate) {
        return candidate.replace(StepKey.CANDIDATE, StepKey.REVIEW);
    }

    private static Candidate of(JsonNode json, LedgerTask.State state) {
        var name = json.path("name").asText();
        var activity = Activity.of(state, name);
        // The vote names only the models that the task has chosen. The conversation knows the swarm's default model too.
        var reviewer = json.path("reviewer").asText();
        var turn = new Turn(json.path("model").asText(activity.model()),
                json.path("answer").asText(activity.answer()).strip(), json.path("whyNot").asText(),
                review(json, state.ended()),
                json.has("reviewer") && reviewer.isEmpty() ? Activity.of(state, reviewOf(name)).model() : reviewer,
                json.has("answer"), json.path("findings").asInt(), isMerge(name, state.task()));
        return new Candidate(name, json.path("agent").asText(), json.path("phase").asText(),
                json.path("check").asText(), json.path("message").asText(), json.path("patchBytes").asLong(),
                activity.turns(), activity.tokens(), activity.lastCommand(),
                json.path("failedRounds").valueStream().map(JsonNode::asText).toList(),
                !json.has("proof") ? "" : json.at("/proof/proven").asBoolean() ? "proven" : "not proven",
                json.at("/proof/message").asText(), turn);
    }

    /** @param source a task or a decision, with the fields of the hive-mind's API */
    public static boolean isMerge(String name, JsonNode source) {
        return name.equals(source.at("/division/merge").textValue());
    }

    /** The name of a candidate for people, without its model. */
    public static String title(String name, JsonNode source) {
        return isMerge(name, source) ? StepKey.labelOfMerge(name) : name;
    }

    private static String review(JsonNode json, boolean ended) {
        return switch (json.at("/proof/review").asText()) {
            case Proof.ACCEPTED -> ACCEPTED;
            case Proof.OBJECTED -> "objection";
            case Proof.UNANSWERED -> NOT_REVIEWED;
            default -> json.has("reviewer") && !ended ? IN_REVIEW : "";
        };
    }

    /** Its name and its model, without control characters. The merged parts have no model of their own. */
    public String label() {
        return turn.merge()
                ? StepKey.labelOfMerge(name)
                : name + (turn.model().isEmpty() ? "" : " (" + oneLine(turn.model()) + ")");
    }

    /** The sentence that says why it did not count, without control characters. */
    public Optional<String> whyNotLine() {
        return Optional.of(oneLine(turn.whyNot()))
                .filter(why -> !why.isEmpty())
                .map(why -> sentence(label() + " did not count, because " + why));
    }

    static String sentence(String words) {
        return words + (words.matches(".*[.!?…]") ? "" : ".");
    }

    static String oneLine(String text) {
        return text.replaceAll("[\\s\\p{Cc}\\p{Cf}]+", " ").strip();
    }

    /** The phase alone cannot tell whether the model still works, because a candidate takes on the phase of its check. */
    private boolean isAtWork() {
        return check.isEmpty() && !ENDED.contains(phase) && turn.answer().isEmpty();
    }

    /** One line without control characters. */
    public String line() {
        // Without a change, the check only fails as it has before.
        boolean gaveUp = turn.changedNoFile() && check.equals("failed");
        var state = gaveUp ? "changed no file" : check.isEmpty() ? phase : "check " + check;
        var detail = gaveUp ? "" : oneLine(message.isEmpty() && isAtWork() ? lastCommand : message);
        var by = turn.review().equals(NOT_REVIEWED) || turn.reviewer().isEmpty()
                ? ""
                : " by " + oneLine(turn.reviewer());
        return label() + ": " + state
                + (turn.findings() == 0 || gaveUp ? "" : ", " + Phrases.counted(turn.findings(), "finding"))
                + (proof.isEmpty() ? "" : ", " + proof)
                + (turn.review().isEmpty() ? "" : ", " + turn.review() + by)
                + (failedRounds.isEmpty() ? "" : ", round " + (failedRounds.size() + 1))
                + (turns == 0 ? "" : String.format(Locale.ROOT, ", turn %d, %,d tokens", turns, tokens))
                + (detail.isEmpty()
                        ? ""
                        : ": " + (detail.length() <= MAX_SHOWN_CHARS
                                ? detail
                                : detail.substring(0, MAX_SHOWN_CHARS) + "…"));
    }
}
