package io.claudeflow.swarm.hivemind.ledger.patch;

import io.claudeflow.swarm.hivemind.ledger.task.Task;
import io.claudeflow.swarm.mesh.decision.DecisionSettings;
import io.claudeflow.swarm.mesh.hivemind.StepKey;
import io.claudeflow.swarm.mesh.hivemind.TaskScripts;
import io.claudeflow.swarm.mesh.hivemind.TaskSpec;
import io.claudeflow.swarm.voting.Voter;
import io.claudeflow.swarm.voting.VotingRules;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;

/** What a task asks of its vote on patches in the fields of {@code consensus}, with their defaults. */
public final class PatchSettings {
    private static final String CANDIDATES = "candidates";
    private static final int DEFAULT_CANDIDATES = 3;
    private static final int DEFAULT_REPAIRS = 2;
    private static final int DEFAULT_PARTS = 8;
    private static final List<String> ALLOWED = List.of(CANDIDATES, "check.task", VotingRules.JUDGE,
            VotingRules.BASELINE, VotingRules.REPAIRS, VotingRules.REQUIRE_PROOF, VotingRules.STOP_IF_PASSING,
            VotingRules.STOP_IF_MISSING, VotingRules.IN_TURN, VotingRules.PATCH_REVIEW, VotingRules.PARTS,
            VotingRules.GROWING_BUDGET, "compareField", "deadline");

    private PatchSettings() {}

    /** The leader casts all ballots as it does for judged answers, and needs no quorum. The rules of the SwarmCluster are about agents, and do not apply. */
    public static VotingRules rules(TaskSpec spec) {
        var own = spec.consensus();
        for (var field : own.fields().keySet()) {
            if (!ALLOWED.contains(field) && !field.equals(TaskScripts.RETRY_REPAIRS)) {
                throw new IllegalArgumentException(
                        field + ": does not apply to a task with inputs, which may have " + ALLOWED);
            }
        }
        var candidates = own.fields().getOrDefault(CANDIDATES, Integer.toString(defaultCandidates(spec)));
        var fixed = Map.of(VotingRules.JUDGE, "true", "quorum", "0", CANDIDATES, candidates, "voters.max", candidates);
        return VotingRules.of(new DecisionSettings(fixed).over(VotingRules.forJudges(own)));
    }

    /** Each of several models has one candidate. */
    private static int defaultCandidates(TaskSpec spec) {
        int models = spec.llm().models().size();
        return models > 1 && spec.checked() ? models : DEFAULT_CANDIDATES;
    }

    /** Call it only for a spec whose {@link #rules} are valid. */
    public static int candidates(TaskSpec spec) {
        var given = spec.consensus().fields().get(CANDIDATES);
        return given == null ? defaultCandidates(spec) : Integer.parseInt(given);
    }

    /** The most parts into which a wide failure is divided; 1: it is not divided. Call it only for a task whose {@link #rules} are valid. */
    public static int mostParts(Task task) {
        var given = task.spec().consensus().fields().get(VotingRules.PARTS);
        return given == null ? DEFAULT_PARTS : Integer.parseInt(given);
    }

    /** The voters are the candidates and not their agents, so a candidate keeps its vote when it moves to another agent. */
    public static List<Voter> electorate(VotingRules rules) {
        return IntStream.range(0, Integer.parseInt(rules.settings().fields().getOrDefault(CANDIDATES, "1")))
                .mapToObj(number -> StepKey.CANDIDATE + number)
                .map(path -> new Voter(path, path, Voter.ONE, false, false))
                .toList();
    }

    static boolean wantsBaseline(Task task) {
        return task.spec().checked() && isOn(task, VotingRules.BASELINE, true);
    }

    static boolean takesTurns(Task task) {
        return task.spec().votesOnPatches() && isOn(task, VotingRules.IN_TURN, false);
    }

    static boolean wantsReview(Task task) {
        return takesTurns(task) && task.spec().usesLlm() && isOn(task, VotingRules.PATCH_REVIEW, true);
    }

    /** Whether a candidate that changes no file has failed at its work. A check that reads the answer may well need no change. */
    public static boolean expectsPatch(Task task) {
        return task.spec().canRepair() && !Proofs.readsAnswer(task) && !OlderVotes.lacksGroups(task);
    }

    /** Whether the task's prompt asks for more than a check that passes. A task that stops if its check passes does not. */
    static boolean hasRequest(Task task) {
        return task.spec().usesLlm() && !OlderVotes.lacksGroups(task)
                && (!isOn(task, VotingRules.STOP_IF_PASSING, false) || task.spec().workspace().continues() != null);
    }

    /** Whether the task fails unless a patch is proven. */
    static boolean requiresProof(Task task) {
        return isOn(task, VotingRules.REQUIRE_PROOF, false);
    }

    /** How many further rounds each candidate may have in the vote that begins now. A retry that checks stored patches again has none unless it asks for them. */
    public static int repairLimit(Task task) {
        var fields = task.spec().consensus().fields();
        var limit = fields.get(TaskScripts.RETRY_REPAIRS);
        if (!task.spec().canRepair() || limit == null && !VoteSteps.candidates(task).isEmpty()) {
            return 0;
        }
        limit = limit == null ? fields.get(VotingRules.REPAIRS) : limit;
        // A check without a baseline may have side effects, so it runs only once by default.
        return limit != null ? Integer.parseInt(limit) : wantsBaseline(task) ? DEFAULT_REPAIRS : 0;
    }

    static boolean isOn(Task task, String field, boolean byDefault) {
        var value = task.spec().consensus().fields().get(field);
        return value == null ? byDefault : Boolean.parseBoolean(value);
    }

    /** Adds the rules for patches to those of a new vote. The log names them, because it also holds votes that lack some of them. */
    public static VotingRules withPatchRules(Task task, VotingRules rules) {
        return rules.withCheckRules().withRepairs(repairLimit(task)).withProof().withGroups();
    }
}
