package io.claudeflow.swarm.voting;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Compares ranked votes with the results of pref_voting for the same ballots: {@code elections/make.py}. */
class RankedVotesTest {
    private static final Map<VotingRules.Ranked, Integer> COLUMNS = Map.of(VotingRules.Ranked.BORDA, 1,
            VotingRules.Ranked.SCHULZE, 2,
            VotingRules.Ranked.IRV, 3);

    private static List<String> elections() throws IOException {
        try (var in = Objects.requireNonNull(RankedVotesTest.class.getResourceAsStream("/elections/ranked.csv"))) {
            return new String(in.readAllBytes(), StandardCharsets.UTF_8).lines().toList();
        }
    }

    private static Ranking count(VotingRules.Ranked method, String ballots) {
        int options = ballots.split(" ", -1)[0].length();
        var profile = Stream.of(ballots.split(" ", -1))
                .map(ballot -> new Ranking.Weighted(ballot.chars().map(digit -> digit - '0').boxed().toList(), 2))
                .toList();
        return new Ranking(method, options, IntStream.range(0, options).boxed().toList(), profile);
    }

    @ParameterizedTest
    @EnumSource
    void theWinnerIsOneOfTheirs(VotingRules.Ranked method) throws IOException {
        int clear = 0;
        for (var election : elections()) {
            var fields = election.split(",", -1);
            var theirs = List.of(fields[COLUMNS.getOrDefault(method, 0)].split("\\+", -1));
            var counted = count(method, fields[0]);
            assertTrue(theirs.contains(String.valueOf(counted.winner())), () -> method + " " + election);
            assertEquals(fields[4], counted.condorcet() == null ? "" : String.valueOf(counted.condorcet()), election);
            clear += theirs.size() == 1 ? 1 : 0;
        }
        assertTrue(clear > 300, "mostly there is one winner: " + clear);
    }

    @Test
    void whatIsNotRankedSharesTheLastPlaces() {
        var one = new Ranking(VotingRules.Ranked.BORDA, 4, List.of(0, 1, 2, 3),
                List.of(new Ranking.Weighted(List.of(2), Voter.ONE)));
        assertEquals(List.of(1_000_000L, 1_000_000L, 3_000_000L, 1_000_000L), one.votes());
        assertEquals(2, one.winner());
    }

    @Test
    void anInstantRunOffSaysWhenTheOrderOfTheOptionsHasDecided() {
        assertTrue(count(VotingRules.Ranked.IRV, "012 120 201").eliminatedByOrder());
        assertFalse(count(VotingRules.Ranked.IRV, "012 012 102 201").eliminatedByOrder());
    }
}
