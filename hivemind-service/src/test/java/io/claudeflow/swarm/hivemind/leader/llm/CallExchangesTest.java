package io.claudeflow.swarm.hivemind.leader.llm;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.claudeflow.swarm.hivemind.Fixtures;
import io.claudeflow.swarm.hivemind.port.SessionId;
import io.claudeflow.swarm.mesh.agent.v1.AgentFrame;
import io.claudeflow.swarm.mesh.agent.v1.Heartbeat;
import io.claudeflow.swarm.mesh.hivemind.HivemindCommand;
import io.claudeflow.swarm.mesh.hivemind.HivemindReply;
import io.claudeflow.swarm.mesh.hivemind.ModelCalls;
import io.claudeflow.swarm.mesh.hivemind.StepKey;
import io.claudeflow.swarm.mesh.hivemind.TaskOrigin;
import io.claudeflow.swarm.mesh.hivemind.TaskSpec;
import io.claudeflow.swarm.mesh.llm.CallQuote;
import io.claudeflow.swarm.mesh.llm.ModelUsage;
import io.claudeflow.swarm.mesh.llm.SwarmBudget;
import io.claudeflow.swarm.mesh.llm.TokenUsage;
import io.vertx.core.Future;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.LongFunction;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Rate limits, lost messages and lost gateways, as the leader sees them. */
class CallExchangesTest extends PromptFixture {
    private static final ModelCalls.Summary NO_CALLS = new ModelCalls.Summary(List.of(), List.of());

    private final Map<Long, Long> admitted = new LinkedHashMap<>();
    private long begin;

    @BeforeEach
    void runTwoTasks() {
        run("low", 10);
        run("high", 90);
        begin = time;
    }

    private void run(String uid, int priority) {
        var spec = TaskSpec.builder().executor("llm").script("Why?").priority(priority).build();
        ask(Fixtures.submitTask(uid, TaskOrigin.CLIENT, "ns", uid, "", 1, spec, "")).await();
    }

    private static ModelCalls.Request request(long id, String task) {
        return request(id, new StepKey(task, "", 1), 1);
    }

    private void call(FakeGateway from, ModelCalls.Request call) {
        var _ = from.ask(call).onSuccess(_ -> admitted.put(call.id(), time - begin));
    }

    private void limitTo(int perMinute) {
        gateway.budget = new SwarmBudget(null, null, perMinute);
    }

    /** The agent stays connected meanwhile. */
    private void runUntil(long end) {
        while (time - begin < end) {
            time += 50 - (time - begin) % 50;
            sessions().frames(new SessionId(0, connections),
                    List.of(AgentFrame.newBuilder().setHeartbeat(Heartbeat.getDefaultInstance()).build()));
            leader.tick();
        }
    }

    private TokenUsage usage(String task) {
        return ledger.image()
                .llm()
                .accounts()
                .stream()
                .filter(account -> account.id().equals(task))
                .findFirst()
                .orElseThrow()
                .usage();
    }

    @Test
    void noMinuteHasMoreCallsThanAllowedAndHigherPrioritiesGoFirst() {
        limitTo(50);
        IntStream.range(0, 150).forEach(id -> call(gateway, request(id, id % 2 == 0 ? "low" : "high")));
        runUntil(200_000);

        var times = admitted.values().stream().sorted().toList();
        assertEquals(150, times.size());
        IntStream.range(50, 150).forEach(at -> assertTrue(times.get(at) - times.get(at - 50) >= 60_000));
        LongStream.range(50, 150)
                .forEach(id -> assertEquals(id % 2 == 1, admitted.getOrDefault(id, 0L) < 100_000, "call " + id));
    }

    @Test
    void onlyTheFirstCallsMayArriveSecondsLate() {
        limitTo(1);
        IntStream.range(0, 3).forEach(id -> call(gateway, request(id, "low")));
        runUntil(130_000);

        assertEquals(Map.of(0L, 0L, 1L, 65_000L, 2L, 126_000L), admitted);
    }

    @Test
    void anAnsweredCallCountsForOnlyAMinuteAfterItsAnswer() {
        limitTo(1);
        IntStream.range(0, 2).forEach(id -> call(gateway, request(id, "low")));
        runUntil(300);
        gateway.end(used(0, "low", 1));
        runUntil(61_000);

        assertEquals(Map.of(0L, 0L, 1L, 60_400L), admitted);
    }

    @Test
    void aRefusalOfTheProviderHoldsAllCallsBackAndReleasesThemByPriority() {
        call(gateway,
                new ModelCalls.Request(1, new StepKey("low", "", 1), "c-coder-a", "p", 1, Duration.ofSeconds(5), 1,
                        0, new CallQuote("m", null, null, CallQuote.Output.NONE)));
        call(gateway, request(2, "high"));
        call(gateway, request(3, "low"));
        runUntil(4_950);
        assertEquals(Map.of(), admitted);

        runUntil(6_000);
        assertEquals(List.of(2L, 1L, 3L), List.copyOf(admitted.keySet()));
    }

    @Test
    void neitherACallerThatHasLeftNorALostGatewayUsesARequest() {
        limitTo(1);
        var lost = gateway(2);
        lost.budget = gateway.budget;
        lost.silent = true;
        call(gateway, request(1, "low"));
        call(gateway, request(2, "high"));
        call(lost, request(3, "high"));
        call(gateway, request(4, "low"));
        gateway.withdraw(2);
        runUntil(66_000);

        assertEquals(List.of(1L, 4L), List.copyOf(admitted.keySet()));
        assertTrue(lost.exchange(null, List.of(), List.of(), List.of()).wantsSummary());
    }

    @Test
    void theCallsOfALostGatewayStopReservingTheBudget() {
        var lost = gateway(2);
        lost.silent = true;
        call(lost, request(1, new StepKey("low", "", 1), 1_000_000));
        call(gateway, request(2, "low"));
        runUntil(11_000);

        assertEquals(Map.of(1L, 0L, 2L, 10_050L), admitted);
    }

    @Test
    void slowCallsOfTheFlexTierLeaveThePlacesOfOrdinaryOnes() {
        var flex = new CallQuote("m" + ModelUsage.FLEX, null, null, CallQuote.Output.NONE);
        // Without an earlier call, each would reserve 4,096 of the task's million tokens.
        gateway.end(used(1_000, "high", 1));
        IntStream.range(0, 300)
                .forEach(
                        id -> call(gateway, new ModelCalls.Request(id, new StepKey("high", "", 1), "c-coder-a", "p", id,
                                Duration.ZERO, 1, 0, flex)));
        call(gateway, request(300, "low"));

        assertEquals(CallLimit.DEFAULT_MAX + 1, admitted.size());
        assertTrue(admitted.containsKey(300L));
    }

    @Test
    void aGrantThatWasLostIsRepeatedAndCountedOnce() {
        limitTo(2);
        call(gateway, request(1, "low"));
        var again = gateway.exchange(NO_CALLS, List.of(request(1, "low"), request(2, "low")), List.of(), List.of());

        assertEquals(List.of(1L, 2L), again.grants().stream().map(ModelCalls.Grant::id).toList());
    }

    @Test
    void theCallsOfAnEarlierLeaderCount() {
        limitTo(3);
        gateway.exchange(
                new ModelCalls.Summary(List.of(request(9, new StepKey("high", "", 1), 1_000_000)),
                        List.of(new ModelCalls.Recent("p", 10, 1), new ModelCalls.Recent("p", 40, 1))),
                List.of(), List.of(), List.of());
        IntStream.range(0, 3).forEach(id -> call(gateway, request(id, "low")));
        call(gateway, request(3, "high"));
        runUntil(60_000);

        assertEquals(Map.of(0L, 0L, 1L, 21_000L, 2L, 51_000L), admitted);
    }

    @Test
    void aLeaderThatHasMissedAnExchangeCountsTheUsageAndAsksForASummary() {
        var reply = ask(new HivemindCommand.ExchangeCalls(7, 5, SwarmBudget.NONE, null, List.of(request(1, "low")),
                List.of(), List.of(used(2, "low", 10))));

        assertEquals(new HivemindReply.CallVerdicts(List.of(), List.of(), true, ""), reply.result());
        assertEquals(10, usage("low").tokens());
    }

    @Test
    void aRepeatedExchangeNeedsNoFurtherCommit() {
        LongFunction<Future<HivemindReply>> send = number -> leader.role()
                .handle(new HivemindCommand.ExchangeCalls(7, number, SwarmBudget.NONE, NO_CALLS, List.of(), List.of(),
                        List.of(used(1, "low", 10))));
        var _ = send.apply(1);
        var duringTheCommit = send.apply(2);
        assertEquals(1, proposals.size());
        assertFalse(duringTheCommit.isComplete());

        commit();

        assertTrue(duringTheCommit.succeeded());
        assertTrue(send.apply(3).succeeded());
        assertEquals(10, usage("low").tokens());
    }

    @Test
    void theUsageOfAnExchangeIsOneCommandForEachTaskAndCountsOnce() {
        var ended = List.of(used(1, "low", 10), used(2, "high", 5), used(3, "low", 20));
        var reply = leader.role()
                .handle(new HivemindCommand.ExchangeCalls(7, 1, SwarmBudget.NONE, NO_CALLS, List.of(), List.of(),
                        ended));
        assertEquals(2, proposals.size());
        assertFalse(reply.isComplete());
        commit();
        gateway.exchange(NO_CALLS, List.of(), List.of(), ended);

        assertEquals(List.of(new TokenUsage(2, 30, 0, 0), new TokenUsage(1, 5, 0, 0)),
                List.of(usage("low"), usage("high")));
    }
}
