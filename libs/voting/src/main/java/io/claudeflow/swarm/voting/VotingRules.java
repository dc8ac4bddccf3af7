package io.claudeflow.swarm.voting;

import io.claudeflow.swarm.kit.config.Durations;
import io.claudeflow.swarm.kit.text.EnumNames;
import io.claudeflow.swarm.mesh.decision.DecisionSettings;
import io.claudeflow.swarm.mesh.hivemind.TaskScripts;
import java.math.BigDecimal;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The complete rules of one decision.
 *
 * @param settings     all rules as text, defaults included, so that a new release with other defaults does not change a logged decision
 * @param threshold    share of the decisive weight that wins; null: more than half is enough
 * @param quorum       share of the weight that has to cast a ballot, abstentions included
 * @param reachable    whether the quorum is a share of the weight without voters that were lost before they voted
 * @param minBallots   decisive ballots needed
 * @param early        whether it closes as soon as nothing can change the outcome
 * @param deadline     how long a round is open
 * @param onNoDecision what follows when nothing is decided: {@code fail}, {@code queen}, {@code retry} or an option after {@value #OPTION}
 * @param vetoWindow   how long a decision is provisional; zero: it is final at once
 */
public record VotingRules(DecisionSettings settings, Mode mode, @Nullable BigDecimal threshold, BigDecimal quorum,
        boolean reachable, int minBallots, Ranked ranked, boolean early, Duration deadline, int rounds,
        TieBreak tieBreak,
        String onNoDecision, VetoBy vetoBy, Duration vetoWindow, boolean revote) {
    /** Prefix of an option's name. */
    public static final String OPTION = "option:";
    /** Most voters of one decision. */
    public static final int MAX_VOTERS = 10_000;
    public static final String JUDGE = "judge";
    public static final String BASELINE = "baseline";
    public static final String REPAIRS = "repairs";
    public static final String REQUIRE_PROOF = "requireProof";
    public static final String STOP_IF_PASSING = "stopIfPassing";
    public static final String STOP_IF_MISSING = "stopIfMissing";
    public static final String IN_TURN = "inTurn";
    public static final String PATCH_REVIEW = "patchReview";
    public static final String PARTS = "parts";
    public static final String GROWING_BUDGET = "growingBudget";
    /** The highest value of {@link #PARTS}. */
    public static final int MAX_PARTS = 64;
    private static final String COMPARE_FIELD = "compareField";
    /** In the log, the fields above have this prefix. It is part of the stored format. */
    private static final String LOGGED = "candidates.";
    static final String FAIL = "fail";
    static final String QUEEN = "queen";
    static final String RETRY = "retry";
    private static final String EXCLUDED = "excluded";
    /** A judge may wait for a rate limit, and then think for minutes. */
    private static final String JUDGING_TIME = "30m";
    private static final int MAX_DIGITS = 18;
    private static final DecisionSettings DEFAULTS = new DecisionSettings(Map.ofEntries(Map.entry("mode", "majority"),
            Map.entry("quorum", "0.5"), Map.entry("quorumBase", "electorate"), Map.entry("minBallots", "2"),
            Map.entry("voters.max", "9"), Map.entry("voters.pick", "diverse"), Map.entry("weights.by", "equal"),
            Map.entry("weights.queen", "1"), Map.entry("weights.maxShare", "0.49"), Map.entry("ranked", "borda"),
            Map.entry("poll", "waves"), Map.entry("close", "early"), Map.entry("deadline", "2m"),
            Map.entry("rounds", "1"), Map.entry("tieBreak", "statusQuo"), Map.entry("onNoDecision", FAIL),
            Map.entry("veto.by", "none"), Map.entry("veto.window", "0s"), Map.entry("ballots.revote", "false"),
            Map.entry("ballots.own", "allowed")));

    /** The last rules that were read, cached because most decisions of a swarm have the same ones. */
    private static volatile @Nullable VotingRules last;

    /** Fields without a default, and prefixes of fields with free names. */
    private static final List<String> FURTHER = List.of("threshold", "voters.types", "voters.selector.",
            "weights.types.",
            "veto.selector.", "candidates", "check.task", "ballot.task", JUDGE, BASELINE, REPAIRS, REQUIRE_PROOF,
            STOP_IF_PASSING, STOP_IF_MISSING, IN_TURN, PATCH_REVIEW, PARTS, GROWING_BUDGET, COMPARE_FIELD);

    /**
     * The field with the edition of the rules; absent: the first. In the second edition, a round without a result waits for lost
     * voters, and {@link #tieBreak} separates the winners of ranked votes.
     */
    private static final String EDITION = "candidates.edition";
    private static final String CHECK_RULES = "candidates.checkRules";
    private static final String PROOF = "candidates.proof";
    private static final String GROUPS = "candidates.groups";

    /** How ballots are counted. */
    public enum Mode {
        MAJORITY,
        WEIGHTED,
        UNANIMOUS,
        RANKED,
        QUEEN
    }

    /** Methods for ranked ballots. */
    public enum Ranked {
        BORDA,
        SCHULZE,
        IRV
    }

    /** How a tie is broken. */
    public enum TieBreak {
        STATUS_QUO,
        QUEEN,
        ORDER,
        RUNOFF
    }

    /** Who may veto a decision after it was made. */
    public enum VetoBy {
        NONE,
        QUEEN,
        SELECTOR
    }

    /**
     * Reads settings, with defaults for the rest.
     *
     * @throws IllegalArgumentException with everything that is wrong, each with its field
     */
    public static VotingRules of(DecisionSettings said) {
        var all = said.over(DEFAULTS);
        var known = last;
        if (known != null && known.settings.equals(all)) {
            return known;
        }
        var reader = new Reader(all.fields());
        var mode = reader.word("mode", Mode.values());
        var threshold = all.fields().containsKey("threshold") ? reader.share("threshold") : null;
        if (threshold != null && threshold.signum() == 0) {
            reader.wrong("threshold", "shares above 0 and at most 1");
        }
        var rules = new VotingRules(all, mode, threshold, reader.share("quorum"),
                reader.text("quorumBase", Set.of("electorate", "reachable")).equals("reachable"),
                reader.number("minBallots", 1, MAX_VOTERS), reader.word("ranked", Ranked.values()),
                reader.text("close", Set.of("early", "deadline")).equals("early"), reader.duration("deadline"),
                reader.number("rounds", 1, 3), reader.word("tieBreak", TieBreak.values()), reader.text("onNoDecision"),
                reader.word("veto.by", VetoBy.values()), reader.duration("veto.window"),
                reader.text("ballots.revote", Set.of("true", "false")).equals("true"));
        if (rules.revote && rules.early) {
            reader.problems.add("ballots.revote: needs close: deadline, because an early close would count the first"
                    + " ballot");
        }
        reader.text("ballots.own", Set.of("allowed", EXCLUDED));
        if (!Set.of(FAIL, QUEEN, RETRY).contains(rules.onNoDecision) && !rules.onNoDecision.startsWith(OPTION)) {
            reader.wrong("onNoDecision", "fail, queen, retry and option:<name>");
        }
        Stream.of(JUDGE, BASELINE, REQUIRE_PROOF, STOP_IF_PASSING, STOP_IF_MISSING, IN_TURN, PATCH_REVIEW)
                .filter(all.fields()::containsKey)
                .forEach(field -> reader.text(field, Set.of("true", "false")));
        if (all.fields().containsKey(REPAIRS)) {
            var _ = reader.number(REPAIRS, 0, TaskScripts.MAX_REPAIRS);
        }
        if (all.fields().containsKey(PARTS)) {
            var _ = reader.number(PARTS, 1, MAX_PARTS);
        }
        if (all.fields().containsKey(GROWING_BUDGET)) {
            var _ = reader.number(GROWING_BUDGET, 1, Integer.MAX_VALUE);
        }
        Electorate.check(reader);
        all.fields().keySet().stream().filter(field -> !known(field)).forEach(reader::unknown);
        reader.finish();
        last = rules;
        return rules;
    }

    /** Adds the edition of the rules to the settings of a decision. A new decision has the second one; stored decisions may have the first. */
    public static DecisionSettings edition(DecisionSettings said) {
        var fields = new HashMap<>(said.fields());
        fields.remove(CHECK_RULES);
        fields.remove(PROOF);
        fields.remove(GROUPS);
        fields.keySet().removeAll(List.of(REPAIRS, LOGGED + REPAIRS, TaskScripts.RETRY_REPAIRS, PARTS, GROWING_BUDGET));
        List.of(JUDGE, BASELINE, REQUIRE_PROOF, STOP_IF_PASSING, STOP_IF_MISSING, IN_TURN, PATCH_REVIEW, COMPARE_FIELD)
                .forEach(field -> Optional.ofNullable(fields.remove(field))
                        .ifPresent(value -> fields.put(LOGGED + field, value)));
        fields.put(EDITION, "2");
        return new DecisionSettings(fields);
    }

    /** Completes the settings for models as judges. With one choice on each ballot, a ranked vote selects the answer with the most votes, and breaks a tie by order. */
    public static DecisionSettings forJudges(DecisionSettings own) {
        if (own.fields().containsKey("ballot.task") || "allowed".equals(own.fields().get("ballots.own"))) {
            throw new IllegalArgumentException(
                    "judge: does not go with ballot, nor with ballots.own: allowed; remove one of them");
        }
        return own.or("ballots.own", EXCLUDED)
                .or("mode", own.fields().containsKey("threshold") ? "majority" : "ranked")
                .or("minBallots", "1")
                .or("deadline", JUDGING_TIME);
    }

    /** A copy for a vote on patches that runs a baseline, ranks changed tests last, and stops early. */
    public VotingRules withCheckRules() {
        return of(settings.or(CHECK_RULES, "true"));
    }

    /** A copy with the limit of repairs. A limit of 0 is not stored, because rules without the field mean the same. */
    public VotingRules withRepairs(int limit) {
        return limit == 0 ? this : of(settings.or(LOGGED + REPAIRS, Integer.toString(limit)));
    }

    /** How often each candidate may repair its patch. A vote of an earlier release has no repairs. */
    public int repairs() {
        var limit = settings.fields().get(LOGGED + REPAIRS);
        return limit != null && hasCheckRules() ? Integer.parseInt(limit) : 0;
    }

    /** A copy for a vote on patches that ranks proven patches first. */
    public VotingRules withProof() {
        return of(settings.or(PROOF, "true"));
    }

    public boolean usesProof() {
        return settings.fields().containsKey(PROOF);
    }

    /** A copy for a vote on patches that tells corrected tests from a weakened check, and notices a flaky check. */
    public VotingRules withGroups() {
        return of(settings.or(GROUPS, "true"));
    }

    public boolean usesGroups() {
        return settings.fields().containsKey(GROUPS);
    }

    public boolean hasCheckRules() {
        return settings.fields().containsKey(CHECK_RULES);
    }

    /** Whether a round without a result waits for lost voters. */
    public boolean secondEdition() {
        return settings.fields().containsKey(EDITION);
    }

    /** Whether the answers to a task are not ballots but options, on which the agents vote that did not give them. */
    public boolean judged() {
        return judged(settings);
    }

    /** Whether answers are judged under settings that are not complete yet. */
    public static boolean judged(DecisionSettings said) {
        return EXCLUDED.equals(said.fields().get("ballots.own"));
    }

    /** Whether the agents' language models cast the ballots on answers that differ. */
    public boolean judgedByModels() {
        return judged() && "true".equals(settings.fields().get(LOGGED + JUDGE));
    }

    /** The field by which JSON answers are compared; null: the whole answer. */
    public @Nullable String compareField() {
        return settings.fields().get(LOGGED + COMPARE_FIELD);
    }

    private static boolean known(String field) {
        return DEFAULTS.fields().containsKey(field) || FURTHER.stream().anyMatch(field::startsWith);
    }

    /** These rules for the queen alone, used when the voters could not decide. */
    VotingRules byQueen() {
        return of(new DecisionSettings(Map.of("mode", "queen", "onNoDecision", FAIL)).over(settings));
    }

    /** Parses values, and collects all problems. */
    static final class Reader {
        private final Map<String, String> fields;
        private final List<String> problems = new ArrayList<>();

        Reader(Map<String, String> fields) {
            this.fields = fields;
        }

        String text(String field) {
            return fields.getOrDefault(field, "");
        }

        String text(String field, Set<String> allowed) {
            var text = text(field);
            if (!allowed.contains(text)) {
                wrong(field, String.join(", ", new TreeSet<>(allowed)));
            }
            return text;
        }

        <E extends Enum<E>> E word(String field, E[] values) {
            var text = text(field);
            for (var value : values) {
                if (camel(value).equals(text)) {
                    return value;
                }
            }
            wrong(field, Arrays.stream(values).map(Reader::camel).collect(Collectors.joining(", ")));
            return values[0];
        }

        /** The name in camel case, for example {@code statusQuo}. */
        private static String camel(Enum<?> value) {
            var name = EnumNames.pascal(value);
            return Character.toLowerCase(name.charAt(0)) + name.substring(1);
        }

        int number(String field, int least, int most) {
            return read(field, "whole numbers from " + least + " to " + most, least, text -> {
                int number = Integer.parseInt(text);
                return number >= least && number <= most ? (Integer) number : null;
            });
        }

        /** A number from 0 to 1. */
        BigDecimal share(String field) {
            return decimal(field, "shares from 0 to 1", BigDecimal.ONE);
        }

        BigDecimal decimal(String field, String allowed, BigDecimal most) {
            return read(field, allowed, BigDecimal.ZERO, text -> {
                var number = new BigDecimal(text);
                boolean exact = number.precision() <= MAX_DIGITS && Math.abs(number.scale()) <= MAX_DIGITS;
                return exact && number.signum() >= 0 && number.compareTo(most) <= 0 ? number : null;
            });
        }

        Duration duration(String field) {
            return read(field, "durations, for example 2m", Duration.ZERO, Durations::parse);
        }

        private <T> T read(String field, String allowed, T instead, Function<String, @Nullable T> meaning) {
            try {
                var value = meaning.apply(text(field));
                if (value != null) {
                    return value;
                }
            } catch (IllegalArgumentException e) {
                // Reported below, like values that are out of range.
            }
            wrong(field, allowed);
            return instead;
        }

        Map<String, String> fields() {
            return fields;
        }

        void wrong(String field, String allowed) {
            problems.add(field + ": is '" + text(field) + "', allowed are " + allowed);
        }

        void unknown(String field) {
            problems.add(field + ": is not a known field");
        }

        void finish() {
            if (!problems.isEmpty()) {
                throw new IllegalArgumentException(String.join("; ", problems));
            }
        }
    }
}
