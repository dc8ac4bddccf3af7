package io.claudeflow.swarm.voting;

import io.claudeflow.swarm.voting.VotingRules.Ranked;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.function.IntPredicate;
import org.jspecify.annotations.Nullable;

/**
 * Counts ranked ballots. Options that a ballot does not rank share its last places. If a method leaves several winners, the one that beats
 * each of the others in a pair wins; else they are equal.
 */
final class Ranking {
    private final int options;
    private final List<Integer> standing;
    private final List<Weighted> profile;
    /** The weight of the ballots that prefer the first option to the second. */
    private final long[][] beats;
    private final List<Integer> winners;
    private final long[] votes;
    private boolean eliminatedByOrder;

    /** A ranking of some options, the preferred one first. */
    record Weighted(List<Integer> ranking, long weight) {}

    Ranking(Ranked method, int options, List<Integer> standing, List<Weighted> profile) {
        this.options = options;
        this.standing = standing;
        this.profile = profile;
        beats = new long[options][options];
        profile.forEach(this::compare);
        votes = method == Ranked.BORDA ? borda() : firsts(_ -> true);
        winners = switch (method) {
            case BORDA -> best(most(votes));
            case SCHULZE -> best(schulze());
            case IRV -> instantRunoff();
        };
        if (method == Ranked.BORDA) {
            // Counted in halves, so that shared places remain whole numbers.
            Arrays.setAll(votes, option -> votes[option] / 2);
        }
    }

    private void compare(Weighted ballot) {
        for (int one : standing) {
            int place = ballot.ranking().indexOf(one);
            for (int other : standing) {
                int behind = ballot.ranking().indexOf(other);
                if (place >= 0 && (behind < 0 || place < behind)) {
                    beats[one][other] += ballot.weight();
                }
            }
        }
    }

    /** The options that the method cannot separate, in the order of the options; mostly one. */
    List<Integer> winners() {
        return winners;
    }

    /** The first of {@link #winners}. */
    int winner() {
        return winners.getFirst();
    }

    /** By option: Borda's points, else the weight of the ballots that rank it first. */
    List<Long> votes() {
        return Arrays.stream(votes).boxed().toList();
    }

    /** The option that beats each other one in a pair; null: there is none. */
    @Nullable
    Integer condorcet() {
        return beatingAll(standing).orElse(null);
    }

    private List<Integer> best(List<Integer> winners) {
        return beatingAll(winners).map(List::of).orElse(winners);
    }

    private Optional<Integer> beatingAll(List<Integer> among) {
        return among.stream()
                .filter(one -> among.stream()
                        .allMatch(other -> one.equals(other) || beats[one][other] > beats[other][one]))
                .findFirst();
    }

    private List<Integer> most(long[] counts) {
        long most = standing.stream().mapToLong(option -> counts[option]).max().orElse(0);
        return standing.stream().filter(option -> counts[option] == most).toList();
    }

    /**
     * Twice the points, so that shares are whole numbers: an option gets one point for each option ranked behind it (de Borda, 1781), and
     * options that share places share their points.
     */
    private long[] borda() {
        var points = new long[options];
        for (var ballot : profile) {
            int unranked = standing.size() - ballot.ranking().size();
            for (int option : standing) {
                int place = ballot.ranking().indexOf(option);
                points[option] += ballot.weight() * (place < 0 ? unranked - 1 : 2L * (standing.size() - 1 - place));
            }
        }
        return points;
    }

    /** Strongest paths by winning votes (Schulze: A new monotonic, clone-independent ... method, 2011, section 2.3.1). */
    private List<Integer> schulze() {
        var path = new long[options][options];
        for (int i : standing) {
            for (int j : standing) {
                path[i][j] = beats[i][j] > beats[j][i] ? beats[i][j] : 0;
            }
        }
        for (int k : standing) {
            for (int i : standing) {
                for (int j : standing) {
                    path[i][j] = Math.max(path[i][j], Math.min(path[i][k], path[k][j]));
                }
            }
        }
        return standing.stream()
                .filter(i -> standing.stream().allMatch(j -> i.equals(j) || path[i][j] >= path[j][i]))
                .toList();
    }

    /**
     * Removes the option with the fewest first places, the last one if there are several, until one has more than half or two remain and
     * are equal.
     */
    private List<Integer> instantRunoff() {
        var left = new ArrayList<>(standing);
        while (true) {
            var firsts = firsts(left::contains);
            long all = Arrays.stream(firsts).sum();
            int last = left.getFirst();
            if (left.size() == 2 && firsts[last] == firsts[left.getLast()]) {
                return List.copyOf(left);
            }
            for (int option : left) {
                if (2 * firsts[option] > all || left.size() == 1) {
                    return List.of(option);
                }
                last = firsts[option] <= firsts[last] ? option : last;
            }
            long fewest = firsts[last];
            eliminatedByOrder |= left.stream().allMatch(option -> firsts[option] == fewest);
            left.remove((Integer) last);
        }
    }

    private long[] firsts(IntPredicate counts) {
        var firsts = new long[options];
        for (var ballot : profile) {
            ballot.ranking()
                    .stream()
                    .filter(counts::test)
                    .findFirst()
                    .ifPresent(option -> firsts[option] += ballot.weight());
        }
        return firsts;
    }

    /** Whether all options of a round of an instant run-off were tied, so that their order decided which one left. */
    boolean eliminatedByOrder() {
        return eliminatedByOrder;
    }
}
