package io.claudeflow.swarm.hivemind.ledger.patch;

import io.claudeflow.swarm.hivemind.ledger.step.Step;
import io.claudeflow.swarm.hivemind.ledger.step.StepOutput;
import io.claudeflow.swarm.hivemind.ledger.task.Task;
import io.claudeflow.swarm.mesh.agent.OutputLimits;
import io.claudeflow.swarm.voting.Decision;
import io.claudeflow.swarm.voting.Question;
import io.claudeflow.swarm.voting.Voter;
import io.claudeflow.swarm.voting.VotingRules;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Decides how each voter's ballot on the finalists is cast: for its own patch, as an abstention, or by a model as judge. The leader casts these
 * ballots. A vote on answers with {@code consensus.judge} uses the same rules.
 */
public final class Jury {
    /** Ends the id of the ballot of a judge that has failed. It is a stored code. */
    public static final String FAILED = "/NoVerdict";

    private final Decision decision;
    private final Task task;
    /** For each voter that has given a standing option, the first option that equals it. */
    private final Map<String, Integer> given = new HashMap<>();
    private final List<Integer> distinct;

    /** @param digest returns the same text for equal answers */
    public Jury(Decision decision, Task task, UnaryOperator<String> digest) {
        this.decision = decision;
        this.task = task;
        var firstByDigest = new LinkedHashMap<String, Integer>();
        var byContent = new HashMap<String, Integer>();
        for (int option : decision.round().standing()) {
            var content = decision.question().options().get(option).content();
            byContent.put(content, firstByDigest.computeIfAbsent(digest.apply(content), _ -> option));
        }
        var contents = task.spec().votesOnPatches()
                ? VoteSteps.passed(task)
                        .stream()
                        .collect(Collectors.toMap(Step::path, step -> Patches
                                .content(step.finalOutput(), digest.apply(step.resultOrEmpty()), decision.rules())))
                : task.answers();
        contents.forEach((voter, content) -> Optional.ofNullable(byContent.get(content))
                .ifPresent(option -> given.put(voter, option)));
        distinct = List.copyOf(firstByDigest.values());
    }

    /** The voter's own option, if it counts as its ballot. It does if it is more common than any other, or if no judges are needed. */
    public Optional<Integer> ownChoice(Voter voter) {
        return Optional.ofNullable(given.get(voter.agentUid()))
                .filter(own -> !needsJudges() || authors(own) > 1
                        && distinct.stream().filter(option -> authors(option) >= authors(own)).count() == 1);
    }

    /** False if an option has a majority already, or if the task only counts equal patches. */
    public boolean needsJudges() {
        return distinct.stream().noneMatch(option -> 2 * authors(option) > given.size())
                && (!task.spec().votesOnPatches()
                        || PatchSettings.isOn(task, VotingRules.JUDGE, task.spec().usesLlm()));
    }

    public int authors(int option) {
        return Collections.frequency(given.values(), option);
    }

    /** The options that a voter judges, which are all but its own. Models prefer the first one that they read, so each judge begins with another. */
    public List<Integer> shown(Voter voter) {
        var own = given.get(voter.agentUid());
        var order = new ArrayList<>(distinct);
        Collections.rotate(order, -(own == null ? decision.electorate().indexOf(voter) : distinct.indexOf(own)));
        order.removeIf(option -> option.equals(own));
        return order;
    }

    /** The ballot of a voter that would be shown a single option. A patch that has passed is good enough, whereas an answer needs a verdict. */
    public List<Integer> choiceWithoutRival(Voter voter) {
        return task.spec().votesOnPatches() ? shown(voter) : List.of();
    }

    /** What a judge reads of an option. For a patch, that is its candidate's answer and its diff, which may be shortened. */
    public String text(int index) {
        var option = decision.question().options().get(index);
        var output = patch(index);
        return output == null
                ? option.content()
                : Objects.requireNonNull(task.step(option.name())).resultOrEmpty() + "\n\n"
                        + (output.patchBytes() == 0 ? "It has changed no file." : output.patch());
    }

    public boolean isCut(int index) {
        var output = patch(index);
        return output != null && output.patchBytes() > OutputLimits.MAX_PATCH_CHARS;
    }

    private @Nullable StepOutput patch(int index) {
        var step = task.spec().votesOnPatches() ? task.step(decision.question().options().get(index).name()) : null;
        return step == null ? null : step.finalOutput();
    }

    /** Whether the ballots on the finalists have ended without a choice. */
    static boolean haveAllAbstained(Decision decision) {
        var outcome = decision.outcome();
        return outcome != null && outcome.kind() == Decision.Outcome.Kind.NO_QUORUM
                && decision.question().kind() == Question.Kind.OPTIONS;
    }

    /** What the task keeps of the ballots that have selected its winner. */
    static Step.ProofVote summary(Decision decision) {
        var outcome = Objects.requireNonNull(decision.outcome());
        boolean noVerdict = outcome.reason().equals(PatchVote.NO_VERDICT);
        long failed = decision.ballots()
                .stream()
                .filter(ballot -> ballot.id().endsWith(FAILED) || OlderVotes.isOfFailedJudge(ballot))
                .count();
        // A judge that has not answered by the deadline has no ballot.
        int late = noVerdict ? decision.electorate().size() - decision.ballots().size() : 0;
        return new Step.ProofVote((int) failed + late, noVerdict || outcome.isTieBroken(),
                decision.rules().usesGroups());
    }
}
