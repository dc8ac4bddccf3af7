package io.claudeflow.swarm.api.v1alpha1.consensus;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import com.fasterxml.jackson.annotation.JsonValue;
import io.claudeflow.swarm.api.v1alpha1.schema.EnumWords;
import io.claudeflow.swarm.api.v1alpha1.schema.Patterns;
import io.fabric8.generator.annotation.Max;
import io.fabric8.generator.annotation.Min;
import io.fabric8.generator.annotation.Pattern;
import io.fabric8.generator.annotation.Size;
import io.fabric8.generator.annotation.ValidationRule;
import java.math.BigDecimal;
import org.jspecify.annotations.Nullable;

/** How agents decide together. */
@ValidationRule(value = "!has(self.ballots) || !has(self.ballots.revote) || !self.ballots.revote ||"
        + " !has(self.close) || self.close == 'deadline'", //
        message = "ballots.revote needs close: deadline, because an early close would count the first ballot")
@JsonIgnoreProperties(ignoreUnknown = true)
@JsonInclude(JsonInclude.Include.NON_NULL)
public record ConsensusSpec(
        @JsonPropertyDescription("How ballots are counted. Default: majority, but queen for a question when queenMode is centralized.") //
        @Nullable Mode mode,
        @JsonPropertyDescription("Share of the decisive weight that wins, above 0 and at most 1. Default: the"
                + " cluster's consensusThreshold, else more than half.") //
        @Min(value = 0, inclusive = false) @Max(1) @Nullable BigDecimal threshold,
        @JsonPropertyDescription("Share of the electorate's weight that must cast anything, 0 to 1. Default 0.5.") //
        @Min(0) @Max(1) @Nullable BigDecimal quorum,
        @JsonPropertyDescription("Decisive ballots needed. Default 2.") //
        @Min(1) @Max(10_000) @Nullable Integer minBallots,
        @JsonPropertyDescription("The voters that quorum refers to; reachable excludes those lost before they"
                + " voted. Default electorate.") //
        @Nullable QuorumBase quorumBase,
        @JsonPropertyDescription("Who votes. Default: the voters of the topology.") //
        @Nullable VotersSpec voters,
        @JsonPropertyDescription("Weights of the ballots. Default: all the same.") //
        @Nullable WeightsSpec weights,
        @JsonPropertyDescription("How a ranked vote is counted. Default borda.") //
        @Nullable Ranked ranked,
        @JsonPropertyDescription("First ask only as many voters as could decide (waves), or ask all at once. Default waves.") //
        @Nullable Poll poll,
        @JsonPropertyDescription("Close as soon as nothing can change the outcome (early), or at the deadline."
                + " Default early.") //
        @Nullable Close close,
        @JsonPropertyDescription("How long a vote is open, for example 30s. Default 2m; for a task, its"
                + " timeout, counted from the first answer.") //
        @Size(max = Patterns.DURATION_LENGTH) @Pattern(Patterns.DURATION) @Nullable String deadline,
        @JsonPropertyDescription("Maximum number of rounds, 1 to 3; a further round is a run-off between the top two options. Default 1.") //
        @Min(1) @Max(3) @Nullable Integer rounds,
        @JsonPropertyDescription("Who or what breaks a tie. Default statusQuo: a tie rejects.") //
        @Nullable TieBreak tieBreak,
        @JsonPropertyDescription("Action when no decision is reached: fail, queen, retry or option:<name>."
                + " Default fail.") //
        @Size(max = 80) //
        @ValidationRule(value = "self in ['fail', 'queen', 'retry'] || self.matches('^option:.+$')", //
                message = "onNoDecision must be fail, queen, retry or option:<name>") //
        @Nullable String onNoDecision,
        @JsonPropertyDescription("Who may stop a decision after it was made. Default nobody.") //
        @Nullable VetoSpec veto,
        @JsonPropertyDescription("Rules for casting and changing ballots.") //
        @Nullable BallotsSpec ballots,
        @JsonPropertyDescription("Agents that each do the task under strategy consensus. Default: 3 for a prompt, one for each of several languageModels in a task with inputs and a check, and otherwise the voters, at most voters.max.") //
        @Min(1) @Max(101) @Nullable Integer candidates,
        @JsonPropertyDescription("Script that admits a candidate's answer to the vote when it exits with 0.") //
        @Nullable ScriptSpec check,
        @JsonPropertyDescription("Script that each voter runs with DECISION_ID, QUESTION and OPTIONS_FILE; its last"
                + " line on stdout is the ballot.") //
        @Nullable ScriptSpec ballot,
        @JsonPropertyDescription("Field of a JSON answer by which answers are compared, such as verdict or result.label. Default: the whole answer.") //
        @Size(min = 1, max = 253) @Nullable String compareField,
        @JsonPropertyDescription("Whether the agents' language models judge answers that differ. Default false: equal answers are counted.") //
        @Nullable Boolean judge,
        @JsonPropertyDescription("In a task with inputs: whether the check first runs on the unchanged inputs and, if it passes there, again with only the tests of each patch, or with an unproven winner's files made invalid. Default true.") //
        @Nullable Boolean baseline,
        @JsonPropertyDescription("For a prompt with inputs: how often the candidates go on with the output of their checks when no patch has passed. One of these rounds asks for a test if no patch is proven. Default 2, and 0 without a baseline.") //
        @Min(0) @Max(10) @Nullable Integer repairs,
        @JsonPropertyDescription("In a task with inputs and a check: whether it fails unless a patch is proven, which means that the check fails without its fix and passes with it. Default false: an unproven patch may win, and is labelled.") //
        @Nullable Boolean requireProof,
        @JsonPropertyDescription("In a task with inputs and a check: whether it completes without candidates if the check passes before any change. It does not apply to a task that continues another. Default false.") //
        @Nullable Boolean stopIfPassing,
        @JsonPropertyDescription("In a task with inputs and a check: whether it fails without candidates if the check fails before any change and names a hidden file, a hidden variable or a missing dependency. Default false.") //
        @Nullable Boolean stopIfMissing,
        @JsonPropertyDescription("In a task with inputs: whether the candidates take turns, the cheapest model first, until one has a good patch. Each learns from those before it, and one review replaces the judges. Default false: they work at once.") //
        @Nullable Boolean inTurn,
        @JsonPropertyDescription("For a prompt whose candidates take turns: whether the task's last model reviews each patch that has passed. Default true.") //
        @Nullable Boolean patchReview,
        @JsonPropertyDescription("For a prompt whose candidates take turns: the most parts into which a failure of the check in many files is divided. The parts work side by side, and their patches are merged. 1 turns this off. Default 8.") //
        @Min(1) @Max(64) @Nullable Integer parts,
        @JsonPropertyDescription("While budget.cost or budget.tokens is this number, each part of a divided failure adds a third to that limit. swarm fix sets it to its default budget.") //
        @Min(1) @Nullable Integer growingBudget) {

    /** How ballots are counted. */
    public enum Mode {
        MAJORITY,
        WEIGHTED,
        UNANIMOUS,
        RANKED,
        QUEEN;

        @JsonValue
        public String word() {
            return EnumWords.lower(this);
        }
    }

    /** What the quorum is a share of. */
    public enum QuorumBase {
        ELECTORATE,
        REACHABLE;

        @JsonValue
        public String word() {
            return EnumWords.lower(this);
        }
    }

    /** Methods for ranked ballots. */
    public enum Ranked {
        BORDA,
        SCHULZE,
        IRV;

        @JsonValue
        public String word() {
            return EnumWords.lower(this);
        }
    }

    /** Whether all voters are asked at once. */
    public enum Poll {
        WAVES,
        ALL;

        @JsonValue
        public String word() {
            return EnumWords.lower(this);
        }
    }

    /** When a vote ends. */
    public enum Close {
        EARLY,
        DEADLINE;

        @JsonValue
        public String word() {
            return EnumWords.lower(this);
        }
    }

    /** What breaks a tie. */
    public enum TieBreak {
        STATUS_QUO,
        QUEEN,
        ORDER,
        RUNOFF;

        @JsonValue
        public String word() {
            return EnumWords.camel(this);
        }
    }
}
