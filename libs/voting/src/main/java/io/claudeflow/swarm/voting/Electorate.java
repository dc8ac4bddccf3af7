package io.claudeflow.swarm.voting;

import io.claudeflow.swarm.kit.text.Sha256;
import io.claudeflow.swarm.voting.VotingRules.Mode;
import java.math.BigDecimal;
import java.math.RoundingMode;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Chooses the voters of a decision and the weights of their ballots: done by the leader when a decision opens, and written into the log.
 */
public final class Electorate {
    private static final String TYPES = "voters.types";
    private static final String WEIGHT = "weights.types.";
    private static final BigDecimal MAX_WEIGHT = BigDecimal.valueOf(1_000);

    private Electorate() {}

    /**
     * An agent that could vote.
     *
     * @param labels of the agent
     */
    public record Candidate(String agentUid, String name, String type, Map<String, String> labels, boolean queen) {}

    static void check(VotingRules.Reader reader) {
        boolean all = reader.text("voters.pick", Set.of("diverse", "all", "lot")).equals("all");
        reader.number("voters.max", 1, all ? VotingRules.MAX_VOTERS : 101);
        reader.text("weights.by", Set.of("equal", "explicit"));
        reader.decimal("weights.queen", "weights from 0 to 1000", MAX_WEIGHT);
        if (reader.share("weights.maxShare").signum() == 0) {
            reader.wrong("weights.maxShare", "shares above 0 and at most 1");
        }
        for (var field : reader.fields().keySet()) {
            if (field.startsWith(WEIGHT)) {
                reader.decimal(field, "weights from 0 to 1000", MAX_WEIGHT);
            }
        }
    }

    /** Whether {@code veto.selector} selects an agent, so that it may veto. */
    public static boolean vetoes(VotingRules rules, String name, Map<String, String> labels) {
        return selects("veto.selector.", rules.settings().fields(), name, labels);
    }

    private static boolean selects(String selector, Map<String, String> said, String name, Map<String, String> labels) {
        var label = selector + "matchLabels.";
        return said.getOrDefault(selector + "name", name).equals(name) && said.entrySet()
                .stream()
                .allMatch(field -> !field.getKey().startsWith(label)
                        || field.getValue().equals(labels.get(field.getKey().substring(label.length()))));
    }

    /**
     * Chooses the electorate of a decision.
     *
     * @param id         of the decision: a random choice is derived from it, so that it can be repeated
     * @param candidates in the order of the topology
     */
    public static List<Voter> of(VotingRules rules, String id, List<Candidate> candidates) {
        var said = rules.settings().fields();
        if (rules.mode() == Mode.QUEEN) {
            return candidates.stream()
                    .filter(Candidate::queen)
                    .map(queen -> new Voter(queen.agentUid(), queen.name(), Voter.ONE, true, false))
                    .toList();
        }
        var types = said.containsKey(TYPES) ? List.of(said.get(TYPES).split(",", -1)) : List.<String>of();
        var eligible = candidates.stream()
                .filter(one -> types.isEmpty() || types.contains(one.type()))
                .filter(one -> selects("voters.selector.", said, one.name(), one.labels()))
                .toList();
        int most = Integer.parseInt(said.getOrDefault("voters.max", "9"));
        var picked = eligible.size() <= most
                ? eligible
                : pick(said.getOrDefault("voters.pick", ""), id, eligible, most);
        return capped(rules, picked.stream().map(one -> voter(rules, one)).toList());
    }

    private static List<Candidate> pick(String how, String id, List<Candidate> eligible, int most) {
        if (how.equals("all")) {
            return eligible.subList(0, most);
        }
        var drawn = new ArrayList<>(eligible);
        drawn.sort(Comparator.comparing(one -> Sha256.hex(id + one.agentUid())));
        if (how.equals("lot")) {
            return drawn.subList(0, most);
        }
        // One of each type, then another one of each, until there are enough: agents of different types make different mistakes.
        var byType = new LinkedHashMap<String, List<Candidate>>();
        drawn.forEach(one -> byType.computeIfAbsent(one.type(), _ -> new ArrayList<>()).add(one));
        var picked = new ArrayList<Candidate>();
        for (int turn = 0; picked.size() < most; turn++) {
            for (var type : byType.values()) {
                if (turn < type.size() && picked.size() < most) {
                    picked.add(type.get(turn));
                }
            }
        }
        return picked;
    }

    private static Voter voter(VotingRules rules, Candidate one) {
        var said = rules.settings().fields();
        var weight = BigDecimal.ONE;
        if (rules.mode() != Mode.MAJORITY && said.getOrDefault("weights.by", "").equals("explicit")) {
            weight = new BigDecimal(said.getOrDefault(WEIGHT + one.type(), "1"));
            weight = one.queen() ? weight.multiply(new BigDecimal(said.getOrDefault("weights.queen", "1"))) : weight;
        }
        long micros = weight.multiply(BigDecimal.valueOf(Voter.ONE)).setScale(0, RoundingMode.HALF_UP).longValueExact();
        return new Voter(one.agentUid(), one.name(), micros, one.queen(), false);
    }

    /**
     * Limits the largest weight to the permitted share, so that no voter decides alone. Not with two voters: one of them always has at
     * least half.
     */
    private static List<Voter> capped(VotingRules rules, List<Voter> voters) {
        var share = new BigDecimal(rules.settings().fields().getOrDefault("weights.maxShare", "1"));
        if (voters.size() < 3 || share.compareTo(BigDecimal.ONE) == 0) {
            return voters;
        }
        var largest = voters.stream().max(Comparator.comparingLong(Voter::weight)).orElseThrow();
        long others = voters.stream().mapToLong(Voter::weight).sum() - largest.weight();
        long most = BigDecimal.valueOf(others)
                .multiply(share)
                .divide(BigDecimal.ONE.subtract(share), 0, RoundingMode.FLOOR)
                .longValueExact();
        return voters.stream()
                .map(voter -> voter == largest && voter.weight() > most
                        ? new Voter(voter.agentUid(), voter.name(), most, voter.queen(), false)
                        : voter)
                .toList();
    }
}
