package io.claudeflow.swarm.voting;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.time.Instant;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class PollOrderTest {
    private final Set<String> asked = new HashSet<>();
    private final Set<String> working = new HashSet<>();

    private static Decision decision(int voters, String... rules) {
        var electorate = IntStream.range(0, voters)
                .mapToObj(n -> new Voter("v" + n, "v" + n, Voter.ONE, false, false))
                .toList();
        return new DecisionTransitions(0, Instant.EPOCH, null).open(
                new Decision.About("d", "somebody", "", Question.yesOrNo("?"), Instant.EPOCH), Elections.rules(rules),
                electorate, false);
    }

    private List<String> next(Decision decision) {
        var next = PollOrder.next(decision, voter -> asked.contains(voter.agentUid()),
                voter -> working.contains(voter.agentUid())).stream().map(Voter::agentUid).toList();
        asked.addAll(next);
        working.addAll(next);
        return next;
    }

    private Decision vote(Decision decision, String voter, int option) {
        working.remove(voter);
        return new DecisionTransitions(0, Instant.EPOCH, null).cast(decision, voter, List.of(option), voter, "");
    }

    @Test
    void asFewAreAskedAsCouldDecideAndThenMore() {
        var open = decision(5);
        assertEquals(List.of("v0", "v1", "v2"), next(open));
        open = vote(open, "v0", 0);
        open = vote(open, "v1", 1);
        assertEquals(List.of(), next(open), "v2 is at work");
        open = vote(open, "v2", 0);
        assertEquals(List.of("v3"), next(open), "one more could settle it");
        open = vote(open, "v3", 1);
        assertEquals(List.of("v4"), next(open));
        assertEquals(Decision.State.CLOSED, vote(open, "v4", 1).state());
    }

    @Test
    void whoseScriptFailsIsReplaced() {
        var open = decision(3);
        assertEquals(List.of("v0", "v1"), next(open));
        working.remove("v0");
        open = vote(open, "v1", 0);
        assertEquals(List.of("v2"), next(open));
    }

    @Test
    void allAreAskedAtOnceWhereThatIsSaidOrAllCount() {
        assertEquals(3, next(decision(3, "poll", "all")).size());
        asked.clear();
        assertEquals(3, next(decision(3, "close", "deadline")).size());
        asked.clear();
        working.clear();
        assertEquals(3, next(decision(3, "mode", "unanimous")).size());
    }
}
