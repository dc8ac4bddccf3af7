package io.claudeflow.swarm.operator.mesh.ledger;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.claudeflow.swarm.mesh.hivemind.HivemindReply;
import io.claudeflow.swarm.mesh.hivemind.SwarmState;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;

class LedgerStateCacheTest {
    private final AtomicLong nanos = new AtomicLong();
    private final List<LedgerEventRouter> heard = new ArrayList<>();
    private final LedgerStateCache ledgerState = new LedgerStateCache(new SwarmId("lab", "c", "uid", ""), nanos::get,
            (what, _) -> heard.add(what));

    private static SwarmState state(String uid, long term, int leader, Map<String, Integer> connected) {
        return new SwarmState(uid, 1, term, leader, List.of(0, 1, 2), null, 0, connected, 0, 0, SwarmState.Drain.NONE,
                List.of(), 0, 0, List.of(), List.of(), List.of());
    }

    @Test
    void tellsWhatHasChanged() {
        ledgerState.heard(state("uid", 1, 0, Map.of()));
        ledgerState.heard(state("uid", 1, 0, Map.of()));
        ledgerState.heard(state("uid", 1, 0, Map.of("coder", 1)));
        ledgerState.present(
                new HivemindReply.Presence(state("uid", 1, 0, Map.of("coder", 1)), Set.of("agent"), Set.of()));
        ledgerState.heard(state("uid", 2, 1, Map.of("coder", 1)));
        assertEquals(List.of(LedgerEventRouter.LEADER_CHANGED, LedgerEventRouter.REPORT_CHANGED,
                LedgerEventRouter.PRESENCE_CHANGED,
                LedgerEventRouter.LEADER_CHANGED), heard);
        assertEquals(1, ledgerState.leader().orElseThrow());
    }

    /** An agent that leaves disappears from the counts before the ledger knows, and the queen changes with it. */
    @Test
    void anotherQueenIsNewsAlsoWhenNobodyElseHasChanged() {
        var before = state("uid", 1, 0, Map.of("coder", 1));
        ledgerState.heard(before);
        ledgerState.heard(new SwarmState("uid", 1, 1, 0, before.voters(), "deputy", 0, before.connectedByType(), 0, 0,
                SwarmState.Drain.NONE, List.of(), 0, 0, List.of(), List.of(), List.of()));
        assertEquals(List.of(LedgerEventRouter.LEADER_CHANGED, LedgerEventRouter.REPORT_CHANGED), heard);
    }

    @Test
    void doesNotListenToAFormerLeaderOrAnotherSwarm() {
        ledgerState.heard(state("uid", 5, 1, Map.of()));
        ledgerState.heard(state("uid", 4, 0, Map.of()));
        ledgerState.heard(state("other", 9, 2, Map.of()));
        assertEquals(1, ledgerState.leader().orElseThrow());
        assertEquals(List.of(LedgerEventRouter.LEADER_CHANGED), heard);
    }

    @Test
    void noticesSilenceAndTheVoiceAfterIt() {
        ledgerState.heard(state("uid", 1, 0, Map.of()));
        nanos.set(LedgerStateCache.SILENCE.toNanos());
        ledgerState.tick();
        assertTrue(ledgerState.fresh());
        nanos.addAndGet(1);
        ledgerState.tick();
        ledgerState.tick();
        assertFalse(ledgerState.fresh());
        ledgerState.heard(state("uid", 1, 0, Map.of()));
        assertEquals(List.of(LedgerEventRouter.LEADER_CHANGED, LedgerEventRouter.LEADER_SILENT,
                LedgerEventRouter.LEADER_CHANGED), heard);
    }

    @Test
    void aSilentLeaderIsToldApartFromACutNetwork() {
        ledgerState.heard(state("uid", 1, 0, Map.of()));
        nanos.addAndGet(LedgerStateCache.SILENCE.toNanos() + 1);
        ledgerState.followerHeard();
        ledgerState.tick();
        assertFalse(ledgerState.fresh() || ledgerState.cutOff());

        nanos.addAndGet(LedgerStateCache.SILENCE.toNanos() + 1);
        ledgerState.tick();
        assertTrue(ledgerState.cutOff());
        assertEquals(LedgerEventRouter.REPORT_CHANGED, heard.getLast());

        ledgerState.heard(state("uid", 1, 0, Map.of()));
        assertFalse(ledgerState.cutOff());
    }
}
