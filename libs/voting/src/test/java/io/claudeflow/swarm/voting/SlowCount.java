package io.claudeflow.swarm.voting;

import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * The same rules, implemented differently: one ballot after the other, fractions of whole numbers, and for ranked votes the definitions
 * themselves. Shares must be hundredths or thousandths, weights whole numbers.
 */
final class SlowCount {
    private final Elections.Election election;
    private final List<List<Integer>> rankings = new ArrayList<>();
    private final List<Long> weights = new ArrayList<>();

    SlowCount(Elections.Election election) {
        this.election = election;
    }

    /** The result, for example {@code APPROVED 0}, {@code SELECTED 2}, {@code NO_QUORUM}. */
    String result() {
        long all = 0;
        long lost = 0;
        long cast = 0;
        for (var voter : election.electorate()) {
            long weight = voter.weight() / Voter.ONE;
            all += weight;
            List<Integer> said = null;
            for (var ballot : election.ballots()) {
                said = ballot.agentUid().equals(voter.agentUid()) ? ballot.ranking() : said;
            }
            if (said == null) {
                lost += voter.lost() ? weight : 0;
                continue;
            }
            cast += weight;
            if (!said.isEmpty()) {
                rankings.add(said);
                weights.add(weight);
            }
        }
        var rules = election.rules();
        boolean queen = rules.mode() == VotingRules.Mode.QUEEN;
        long base = rules.reachable() ? all - lost : all;
        if (rankings.size() < (queen ? 1 : rules.minBallots())
                || !queen
                        && (cast * 1000 < thousandths(rules.quorum()) * base || rules.reachable() && cast * 2 <= all)) {
            return "NO_QUORUM";
        }
        boolean yesOrNo = election.question().kind() == Question.Kind.YES_NO;
        if (rules.mode() == VotingRules.Mode.RANKED && !yesOrNo) {
            var winners = ranked();
            int winner = winners.size() == 1 || !election.rules().secondEdition()
                    ? winners.getFirst()
                    : broken(winners);
            return winner < 0 ? "TIED" : "SELECTED " + winner;
        }
        return yesOrNo ? yesOrNo() : options();
    }

    private static long thousandths(@Nullable BigDecimal share) {
        return share == null ? 0 : share.movePointRight(3).longValueExact();
    }

    private long votes(int option) {
        long votes = 0;
        for (int i = 0; i < rankings.size(); i++) {
            votes += rankings.get(i).getFirst() == option ? weights.get(i) : 0;
        }
        return votes;
    }

    private String yesOrNo() {
        long yes = votes(0);
        long no = votes(1);
        boolean approved = switch (election.rules().mode()) {
            case QUEEN -> yes > 0;
            case UNANIMOUS -> no == 0;
            case MAJORITY, WEIGHTED, RANKED ->
                yes == no ? broken(List.of(0, 1)) == 0 : yes > no && enough(yes, yes + no);
        };
        return approved ? "APPROVED 0" : "REJECTED";
    }

    private boolean enough(long part, long whole) {
        return part * 1000 >= thousandths(election.rules().threshold()) * whole;
    }

    /** The option that wins a tie; -1: it remains a tie. */
    private int broken(List<Integer> tied) {
        return switch (election.rules().tieBreak()) {
            case ORDER -> tied.getFirst();
            case QUEEN -> election.electorate()
                    .stream()
                    .filter(Voter::queen)
                    .flatMap(
                            queen -> election.ballots().stream().filter(one -> one.agentUid().equals(queen.agentUid())))
                    .flatMap(ballot -> ballot.ranking().stream())
                    .filter(tied::contains)
                    .findFirst()
                    .orElse(-1);
            case STATUS_QUO -> election.question().kind() == Question.Kind.OPTIONS
                    && election.rules().mode() == VotingRules.Mode.RANKED ? tied.getFirst() : -1;
            case RUNOFF -> -1;
        };
    }

    private String options() {
        int many = election.question().options().size();
        long whole = weights.stream().mapToLong(Long::longValue).sum();
        long most = IntStream.range(0, many).mapToLong(this::votes).max().orElseThrow();
        var first = IntStream.range(0, many).filter(option -> votes(option) == most).boxed().toList();
        if (election.rules().mode() == VotingRules.Mode.QUEEN) {
            return "SELECTED " + first.getFirst();
        }
        if (election.rules().mode() == VotingRules.Mode.UNANIMOUS) {
            return most == whole ? "SELECTED " + first.getFirst() : "NO_MAJORITY";
        }
        if (first.size() > 1) {
            int broken = broken(first);
            return broken < 0 ? "TIED" : "SELECTED " + broken;
        }
        return most > whole - most && enough(most, whole) ? "SELECTED " + first.getFirst() : "NO_MAJORITY";
    }

    // Ranked votes.

    /** The options that are equal at the end. */
    private List<Integer> ranked() {
        int many = election.question().options().size();
        var all = new ArrayList<>(IntStream.range(0, many).boxed().toList());
        return switch (election.rules().ranked()) {
            case BORDA -> {
                // Points of a ballot: two for each option ranked behind, one for each that shares the place.
                var points = all.stream().map(one -> {
                    long sum = 0;
                    for (int other : all) {
                        sum += one == other ? 0 : 2 * over(one, other) + even(one, other);
                    }
                    return sum;
                }).toList();
                long most = Collections.max(points);
                yield best(all.stream().filter(option -> points.get(option) == most).toList());
            }
            case SCHULZE -> best(
                    all.stream().filter(i -> all.stream().allMatch(j -> path(i, j, all) >= path(j, i, all))).toList());
            case IRV -> runoff(all);
        };
    }

    private static int place(List<Integer> ranking, int option) {
        int place = ranking.indexOf(option);
        return place < 0 ? Integer.MAX_VALUE : place;
    }

    private long over(int one, int other) {
        long sum = 0;
        for (int i = 0; i < rankings.size(); i++) {
            sum += place(rankings.get(i), one) < place(rankings.get(i), other) ? weights.get(i) : 0;
        }
        return sum;
    }

    private long even(int one, int other) {
        return weights.stream().mapToLong(Long::longValue).sum() - over(one, other) - over(other, one);
    }

    private List<Integer> best(List<Integer> winners) {
        for (int one : winners) {
            if (winners.stream().allMatch(other -> other == one || over(one, other) > over(other, one))) {
                return List.of(one);
            }
        }
        return winners;
    }

    /** The strength of the strongest path from one option to another, which is that of its weakest step. */
    private long path(int from, int to, List<Integer> through) {
        if (from == to) {
            return 0;
        }
        long direct = over(from, to) > over(to, from) ? over(from, to) : 0;
        var left = through.stream().filter(option -> option != from).toList();
        for (int next : left) {
            if (next != to && over(from, next) > over(next, from)) {
                direct = Math.max(direct, Math.min(over(from, next), path(next, to, left)));
            }
        }
        return direct;
    }

    private List<Integer> runoff(List<Integer> left) {
        if (left.size() == 1) {
            return left;
        }
        var firsts = new TreeMap<Integer, Long>();
        left.forEach(option -> firsts.put(option, 0L));
        for (int i = 0; i < rankings.size(); i++) {
            long weight = weights.get(i);
            rankings.get(i)
                    .stream()
                    .filter(left::contains)
                    .findFirst()
                    .ifPresent(one -> firsts.merge(one, weight, Long::sum));
        }
        long all = firsts.values().stream().mapToLong(Long::longValue).sum();
        for (var option : firsts.entrySet()) {
            if (option.getValue() * 2 > all) {
                return List.of(option.getKey());
            }
        }
        if (left.size() == 2 && new HashSet<>(firsts.values()).size() == 1) {
            return left;
        }
        long least = Collections.min(firsts.values());
        int out = firsts.entrySet()
                .stream()
                .filter(one -> one.getValue() == least)
                .mapToInt(Map.Entry::getKey)
                .max()
                .orElseThrow();
        return runoff(left.stream().filter(option -> option != out).toList());
    }
}
