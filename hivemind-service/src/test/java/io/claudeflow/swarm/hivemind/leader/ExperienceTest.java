package io.claudeflow.swarm.hivemind.leader;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.claudeflow.swarm.hivemind.Fixtures;
import io.claudeflow.swarm.hivemind.ledger.LedgerCommand;
import io.claudeflow.swarm.hivemind.ledger.LedgerView;
import io.claudeflow.swarm.hivemind.ledger.step.Step;
import io.claudeflow.swarm.hivemind.ledger.task.Task;
import io.claudeflow.swarm.hivemind.port.SessionId;
import io.claudeflow.swarm.mesh.agent.v1.AgentFrame;
import io.claudeflow.swarm.mesh.agent.v1.Assign;
import io.claudeflow.swarm.mesh.agent.v1.GatewayFrame;
import io.claudeflow.swarm.mesh.agent.v1.Heartbeat;
import io.claudeflow.swarm.mesh.agent.v1.Outcome;
import io.claudeflow.swarm.mesh.agent.v1.StepResult;
import io.claudeflow.swarm.mesh.hivemind.TaskOrigin;
import io.claudeflow.swarm.mesh.hivemind.TaskPhase;
import io.claudeflow.swarm.mesh.hivemind.TaskSpec;
import io.claudeflow.swarm.mesh.hivemind.TaskSpecBuilder;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** A real leader with six simulated agents, on a simulated clock. A step that works takes a second, and the retries are the default ones. */
class ExperienceTest extends TestLeader {
    private static final long TICK = 50;
    private static final int TASKS = 200;

    private final Map<SessionId, String> agents = new LinkedHashMap<>();
    private final List<Run> running = new ArrayList<>();
    private final Random random = new Random(1);
    private final Set<String> lastFailures = new HashSet<>();
    private Predicate<String> fails = "agent-0"::equals;
    private long failsAfter;
    private int submitted;
    private int failedAttempts;

    private record Run(SessionId session, Assign assign, boolean fails, long end) {}

    private void connect(int count) {
        agents.clear();
        for (int n = 0; n < count; n++) {
            agents.put(join("agent-" + n, "coder"), "agent-" + n);
        }
        commit();
    }

    private void submit(TaskSpecBuilder spec) {
        var uid = "t" + submitted++;
        assertFalse(leader.role()
                .handle(Fixtures.submitTask(uid, TaskOrigin.KUBERNETES, "ns", uid, "", 1,
                        spec.script("import").build(), ""))
                .failed());
        commit();
    }

    private void tick() {
        time += TICK;
        agents.forEach((session, name) -> {
            sessions().frames(session,
                    List.of(AgentFrame.newBuilder().setHeartbeat(Heartbeat.newBuilder().setSequence(time)).build()));
            for (var frame : Objects.requireNonNullElse(told.remove(session), List.<GatewayFrame>of())) {
                if (frame.hasAssign()) {
                    boolean failing = fails.test(name);
                    running.add(new Run(session, frame.getAssign(), failing, time + (failing ? failsAfter : 1_000)));
                    lastFailures.add(frame.getAssign().getEnvironmentOrDefault("SWARM_LAST_FAILURE", ""));
                }
            }
        });
        for (var run : running.stream().filter(one -> one.end() <= time).toList()) {
            running.remove(run);
            failedAttempts += run.fails() ? 1 : 0;
            var result = StepResult.newBuilder().setStep(run.assign().getStep()).setOutcome(Outcome.SUCCEEDED);
            if (run.fails()) {
                result.setOutcome(Outcome.FAILED).setExitCode(1).setMessage("no space left");
            }
            sessions().frames(run.session(), List.of(AgentFrame.newBuilder().setResult(result).build()));
        }
        leader.tick();
        commit();
    }

    /** Returns how many tasks have failed. */
    private long finish() {
        for (long end = time + 3_600_000; !ledger.image().tasks().stream().allMatch(Task::terminal); tick()) {
            assertTrue(time < end, "tasks are left");
        }
        return ledger.image().tasks().stream().filter(task -> task.phase() != TaskPhase.COMPLETED).count();
    }

    /** Eight tasks a second are 80 % of what five agents with two places each can do. */
    private void load(int tasks) {
        for (int last = submitted + tasks; submitted < last; tick()) {
            if (random.nextInt(1_000) < 8 * TICK) {
                submit(TaskSpec.builder());
            }
        }
    }

    @Test
    void aBrokenAgentFailsNoTaskOfABurst() {
        connect(6);
        IntStream.range(0, TASKS).forEach(_ -> submit(TaskSpec.builder()));
        assertEquals(0, finish());
        assertEquals(Set.of("", "no space left"), lastFailures);
    }

    @Test
    void underLoadItIsAvoidedAndTheNextLeaderKnowsThat() {
        // A leader writes the first register only if it knows all replicas.
        leader.applied(apply(new LedgerCommand.WriteRegister("memory", 0, "a primary")));
        connect(6);
        load(TASKS);
        assertEquals(0, finish());
        int before = failedAttempts;

        leader.following(1, 2);
        leader.leading(3, new LedgerView(ledger.image(), Step.NEVER));
        commit();
        connect(6);
        load(TASKS);
        assertEquals(0, finish());
        assertEquals(before, failedAttempts);

        load(8 * TASKS);
        assertEquals(0, finish());
        assertTrue(failedAttempts > before, "it gets another chance");
        assertTrue(failedAttempts < 0.05 * submitted, failedAttempts + " failed attempts");
    }

    @Test
    void theOnlyAgentGetsTheRetriesItself() {
        connect(1);
        fails = _ -> failedAttempts < 2;
        submit(TaskSpec.builder());
        assertEquals(0, finish());
        assertTrue(time < 60_000, time + " ms");
    }

    /** An attempt takes a second and a tick whether it fails or not, so twelve busy places have a known throughput. */
    @Test
    void aFlakyScriptCostsHealthyAgentsAtMostTwoPercent() {
        connect(6);
        fails = _ -> random.nextInt(10) == 0;
        failsAfter = 1_000;
        IntStream.range(0, 10 * TASKS).forEach(_ -> submit(TaskSpec.builder()));
        long busy = 0;
        int ticks = 3_000;
        for (int n = 0; n < ticks; n++) {
            tick();
            busy += running.size();
        }
        double share = busy / (12.0 * ticks) * (1_000 + TICK) / 1_000;
        assertTrue(share > 0.98, "busy for " + share);
    }
}
