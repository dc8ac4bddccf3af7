package io.claudeflow.swarm.voting;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import java.util.Random;
import java.util.TreeMap;
import java.util.function.Consumer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Random elections, counted twice. {@code -Dsim.elections=N} sets their number, {@code -Dsim.seed=N} draws other ones. */
@Tag("simulation")
class ElectionSim {
    private static final int ELECTIONS = Integer.getInteger("sim.elections",
            1_000 * Integer.getInteger("sim.seeds", 6));
    private static final int RULES = 500;
    private static final int ENDINGS = 3_000;

    private final long seed = Long.getLong("sim.seed", 1);
    private final Random random = new Random(seed);

    private static String shown(Tally tally) {
        return tally.result() + (tally.winner() == null ? "" : " " + tally.winner());
    }

    @Test
    void everyElectionComesToWhatAnotherCountSays() {
        var rules = Elections.someRules(random, RULES);
        var results = new TreeMap<String, Integer>();
        for (int n = 0; n < ELECTIONS; n++) {
            var election = Elections.any(random, Elections.any(random, rules), 9);
            var tally = election.count().tally();
            assertEquals(new SlowCount(election).result(), shown(tally), () -> "seed " + seed + ": " + election);
            results.merge(tally.result().name(), 1, Integer::sum);
        }
        System.out.println(ELECTIONS + " elections of seed " + seed + ": " + results);
        assertEquals(Tally.Result.values().length, results.size(), results::toString);
    }

    @Test
    void whatIsSettledNobodyChanges() {
        var rules = Elections.someRules(random, RULES);
        int early = 0;
        for (int n = 0; n < ENDINGS; n++) {
            var election = Elections.any(random, Elections.any(random, rules), 5);
            if (election.count().settled() && !election.missing().isEmpty()) {
                early++;
                var now = election.count().tally();
                boolean undecided = now.result() == Tally.Result.NO_QUORUM;
                endings(election, election.missing().stream().filter(voter -> !voter.lost()).toList(), end -> {
                    var tally = end.count().tally();
                    assertEquals(shown(now), shown(tally), () -> "seed " + seed + ": " + election + " and then " + end);
                    assertEquals(undecided, tally.result() == Tally.Result.NO_QUORUM);
                });
            }
        }
        assertTrue(early > ENDINGS / 50, "some are settled early: " + early);
    }

    /** All combinations in which the remaining voters may vote or not. */
    private static void endings(Elections.Election election, List<Voter> left, Consumer<Elections.Election> end) {
        if (left.isEmpty()) {
            end.accept(election);
            return;
        }
        var others = left.subList(1, left.size());
        endings(election, others, end);
        endings(election.with(left.getFirst(), List.of()), others, end);
        for (int option = 0; option < election.question().options().size(); option++) {
            endings(election.with(left.getFirst(), List.of(option)), others, end);
        }
    }
}
