package io.claudeflow.swarm.memory.access;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.claudeflow.swarm.kit.error.SwarmException;
import io.claudeflow.swarm.memory.entry.MemoryCodes;
import io.claudeflow.swarm.mesh.token.Caller;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class QuotasTest {
    private static final Caller.Agent CODER = new Caller.Agent("demo-coder-0", Set.of("demo-coder-0"));
    private static final String OWNER = CODER.account();

    private final Quotas quotas = new Quotas(100);

    private void refuses(long more) {
        var refused = assertThrows(SwarmException.class, () -> quotas.require(CODER, OWNER, more));
        assertEquals(MemoryCodes.QUOTA_EXCEEDED, refused.code());
    }

    private void leaves(long room) {
        quotas.require(CODER, OWNER, room);
        refuses(room + 1);
    }

    @Test
    void anAgentKeepsNoMoreThanItMay() {
        quotas.require(CODER, OWNER, 100);
        quotas.changed(OWNER, 60);
        quotas.require(CODER, OWNER, 40);
        refuses(41);
        quotas.require(CODER, "agent/demo-tester-0", 100);
        quotas.changed(OWNER, -50);
        quotas.require(CODER, OWNER, 90);
    }

    @Test
    void peopleAndWhoeverTakesLessAreNotAsked() {
        quotas.changed(OWNER, 1_000);
        quotas.require(new Caller.Person("demo-user"), OWNER, 1_000);
        quotas.require(CODER, OWNER, 0);
        quotas.require(CODER, OWNER, -1);
        refuses(1);
        new Quotas(0).require(CODER, OWNER, Long.MAX_VALUE);
    }

    @Test
    void aSurveyFindsWhatOthersWroteAndWhatHasGone() {
        quotas.changed(OWNER, 70);
        quotas.surveyBegins();
        quotas.surveyed(Map.of(OWNER, 20L));
        quotas.changed(OWNER, 10);
        quotas.require(CODER, OWNER, 70);
        refuses(71);
        quotas.surveyBegins();
        quotas.surveyed(Map.of());
        quotas.require(CODER, OWNER, 100);
    }

    @ParameterizedTest
    @ValueSource(longs = {0, 20, 30, 50})
    void writesDuringASurveyCountOnce(long seen) {
        quotas.surveyBegins();
        quotas.changed(OWNER, 20);
        quotas.changedElsewhere(Map.of(OWNER, 30L));
        quotas.surveyed(Map.of(OWNER, seen));
        leaves(50);
    }

    @ParameterizedTest
    @ValueSource(longs = {10, 70})
    void anEntryThatIsDeletedDuringASurveyDoesNotCount(long seen) {
        quotas.changed(OWNER, 10);
        quotas.surveyBegins();
        quotas.changed(OWNER, 60);
        quotas.changed(OWNER, -60);
        quotas.surveyed(Map.of(OWNER, seen));
        leaves(90);
    }

    @Test
    void aWriteThatTakesLongerThanASurveyCounts() {
        quotas.reserve(OWNER, 60);
        quotas.surveyBegins();
        quotas.surveyed(Map.of());
        quotas.reserve(OWNER, -60);
        quotas.changed(OWNER, 60);
        leaves(40);
    }

    @Test
    void expiredEntriesAreFreedWhileAnAgentKeepsRewritingAnother() {
        quotas.changed(OWNER, 90);
        quotas.surveyBegins();
        for (int n = 0; n < 100; n++) {
            quotas.changed(OWNER, -5);
            quotas.changed(OWNER, 5);
        }
        quotas.surveyed(Map.of(OWNER, 5L));
        quotas.require(CODER, OWNER, 90);
    }
}
