package io.claudeflow.swarm.hivemind.ledger;

import io.claudeflow.swarm.hivemind.ledger.patch.PatchSettings;
import io.claudeflow.swarm.kit.config.Durations;
import io.claudeflow.swarm.mesh.decision.DecisionSettings;
import io.claudeflow.swarm.mesh.hivemind.TaskSpec;
import io.claudeflow.swarm.voting.VotingRules;
import java.util.Map;
import java.util.stream.Stream;

/** The vote on the answers to a task that several agents do. */
public final class AnswerVote {
    private static final String MODE = "mode";
    private static final String MAJORITY = "majority";
    private static final String DEADLINE = "deadline";
    private static final String UNLIMITED = "365d";
    private static final String MAX_VOTERS_FIELD = "voters.max";
    private static final String CANDIDATES = "candidates";
    /** Each answer of a language model costs tokens, and three give most of what voting gains. */
    private static final String MODEL_CANDIDATES = "3";

    private AnswerVote() {}

    /** The rules by which the answers to a task are voted on. Throws IllegalArgumentException when they are invalid. */
    public static VotingRules rules(TaskSpec spec, DecisionSettings cluster) {
        if (spec.votesOnPatches()) {
            return PatchSettings.rules(spec);
        }
        var run = spec.timeouts().run();
        // With mode queen, only the queen would do the task: that takes effect if the task itself asks for it, not if the cluster does.
        boolean queen = "queen".equals(cluster.fields().get(MODE));
        boolean models = "true".equals(spec.consensus().over(cluster).fields().get(VotingRules.JUDGE));
        var asked = models ? VotingRules.forJudges(spec.consensus()) : spec.consensus();
        var own = queen ? asked.or(MODE, MAJORITY) : asked;
        var all = own.over(cluster);
        // If answers are ballots, a round lasts by default as long as the task may run; if others judge them, as long as any other vote.
        var said = VotingRules.judged(all)
                ? all
                : all.or(DEADLINE, run == null ? UNLIMITED : Durations.format(run));
        boolean sized = Stream.of(MAX_VOTERS_FIELD, "voters.min").anyMatch(said.fields()::containsKey);
        var many = said.fields().getOrDefault(CANDIDATES, spec.usesLlm() && !sized ? MODEL_CANDIDATES : null);
        if (models && many != null && many.matches("[12]")) {
            throw new IllegalArgumentException(
                    "candidates: judge needs at least 3, because no agent judges its own answer");
        }
        return VotingRules.of(many == null ? said : new DecisionSettings(Map.of(MAX_VOTERS_FIELD, many)).over(said));
    }
}
