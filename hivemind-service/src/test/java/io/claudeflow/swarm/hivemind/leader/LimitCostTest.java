package io.claudeflow.swarm.hivemind.leader;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.sun.management.ThreadMXBean;
import io.claudeflow.swarm.hivemind.Fixtures;
import io.claudeflow.swarm.hivemind.ledger.LedgerCommand;
import io.claudeflow.swarm.hivemind.ledger.rules.Samples;
import io.claudeflow.swarm.hivemind.membership.UnchangingGroup;
import io.claudeflow.swarm.hivemind.port.RaftGroup;
import io.claudeflow.swarm.hivemind.port.SessionId;
import io.claudeflow.swarm.mesh.agent.v1.AgentFrame;
import io.claudeflow.swarm.mesh.agent.v1.GatewayFrame;
import io.claudeflow.swarm.mesh.agent.v1.Outcome;
import io.claudeflow.swarm.mesh.agent.v1.Register;
import io.claudeflow.swarm.mesh.agent.v1.StepResult;
import io.claudeflow.swarm.mesh.decision.DecisionSettings;
import io.claudeflow.swarm.mesh.hivemind.Strategy;
import io.claudeflow.swarm.mesh.hivemind.TaskOrigin;
import io.claudeflow.swarm.mesh.hivemind.TaskPhase;
import io.claudeflow.swarm.mesh.hivemind.TaskSpec;
import io.claudeflow.swarm.mesh.hivemind.Workflow;
import io.claudeflow.swarm.voting.Decision;
import io.claudeflow.swarm.voting.Question;
import io.claudeflow.swarm.voting.Voter;
import io.claudeflow.swarm.voting.VotingRules;
import java.lang.management.ManagementFactory;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * The work of the ledger and the leader for one voter, agent or subtask, at two sizes of which one is a tenth of the other. Work is counted
 * in allocated bytes. {@code -Dlimits.full} takes the documented limits for the larger size, and prints processor times too.
 */
class LimitCostTest {
    private static final boolean FULL = System.getProperty("limits.full") != null;
    private static final ThreadMXBean THREADS = (ThreadMXBean) ManagementFactory.getThreadMXBean();

    enum Work {
        BALLOTS(10_000),
        POLLED_BALLOTS(10_000),
        ANSWERS(10_000),
        AGENTS(10_000),
        ITEMS_ON_AGENTS(10_000),
        SUBTASKS(64),
        DEPENDENCIES(16);

        private final int limit;

        Work(int limit) {
            this.limit = limit;
        }
    }

    @ParameterizedTest
    @EnumSource
    void tenTimesAsManyCostLessThanThreeTimesAsMuchEach(Work work) {
        int size = FULL ? work.limit : Math.min(work.limit, 1_000);
        long few = new Swarm().bytesForOne(work, Math.ceilDiv(size, 10));
        long many = new Swarm().bytesForOne(work, size);
        assertTrue(many < 3 * few, many + " bytes for one among many, " + few + " among few");
    }

    private static final class Swarm extends TestLeader {
        private final Map<String, SessionId> connected = new HashMap<>();

        long bytesForOne(Work work, int size) {
            group = new UnchangingGroup(
                    new RaftGroup.Members(List.of(new RaftGroup.Peer("0", 0, "host:1")), "0", Set.of("0")));
            lead();
            leader.applied(apply(new LedgerCommand.RemoveAgents(List.of("pod-a"), "it is not connected")));
            connect(switch (work) {
                case AGENTS -> 0;
                case SUBTASKS, DEPENDENCIES -> 10;
                default -> size;
            });
            long bytes = THREADS.getCurrentThreadAllocatedBytes();
            long nanos = THREADS.getCurrentThreadCpuTime();
            int done = perform(work, size);
            bytes = (THREADS.getCurrentThreadAllocatedBytes() - bytes) / done;
            if (FULL) {
                System.out.printf("%s, %d: %d bytes and %d us each%n", work, size, bytes,
                        (THREADS.getCurrentThreadCpuTime() - nanos) / done / 1_000);
            }
            return bytes;
        }

        private void connect(int agents) {
            var uids = IntStream.range(0, agents).mapToObj(n -> "agent-" + n).toList();
            leader.applied(apply(
                    new LedgerCommand.DeclareAgents(uids.stream().map(uid -> Samples.agent(uid, 1)).toList(), null)));
            uids.forEach(uid -> connected.put(uid, register(uid, Register.newBuilder().setSession(uid))));
            commit();
        }

        /** Returns the number of ballots, agents or steps. */
        private int perform(Work work, int size) {
            var settings = new HashMap<>(Map.of("voters.pick", "all", "voters.max", "" + size, "threshold", "1",
                    "quorum", "1", "deadline", "1h"));
            switch (work) {
                case BALLOTS -> vote(settings);
                case POLLED_BALLOTS -> {
                    settings.put("ballot.task", "echo for");
                    vote(settings);
                }
                case ANSWERS -> run(TaskSpec.builder()
                        .script(":")
                        .strategy(Strategy.CONSENSUS)
                        .consensus(new DecisionSettings(settings))
                        .build());
                case AGENTS -> {
                    IntStream.range(0, size).forEach(n -> {
                        join("agent-" + n, "coder");
                        commit();
                    });
                    assertEquals(size, ledger.image().agents().size());
                }
                case ITEMS_ON_AGENTS -> run(TaskSpec.shell("")
                        .with(new Workflow(List.of(Fixtures.subtask("p", ":", List.of(), null, null,
                                Collections.nCopies(size, "i"), 0, false)), true)));
                case SUBTASKS -> run(chain(size, 1));
                case DEPENDENCIES -> {
                    run(chain(64, size));
                    return 64;
                }
            }
            return size;
        }

        private static TaskSpec chain(int subtasks, int dependencies) {
            var names = IntStream.range(0, subtasks).mapToObj(n -> "s" + n).toList();
            return TaskSpec.shell("")
                    .with(new Workflow(IntStream.range(0, subtasks)
                            .mapToObj(n -> Fixtures.subtask(names.get(n), ":",
                                    names.subList(Math.max(0, n - dependencies), n), null, null, List.of(), 0, false))
                            .toList(), true));
        }

        private void vote(Map<String, String> settings) {
            var voters = IntStream.range(0, connected.size())
                    .mapToObj(n -> new Voter("agent-" + n, "c-coder-agent-" + n, Voter.ONE, false, false))
                    .toList();
            leader.applied(apply(new LedgerCommand.OpenDecision("d", "", Question.yesOrNo("Ship?"),
                    VotingRules.of(new DecisionSettings(settings)), voters)));
            commit();
            for (var voter : voters) {
                leader.applied(apply(new LedgerCommand.CastBallot("d", voter.agentUid(), List.of(0), "b", "", 0)));
                end(connected.get(voter.agentUid()));
            }
            var decision = ledger.image().decisions().decisions().getFirst();
            assertEquals(List.of(Decision.State.CLOSED, voters.size()),
                    List.of(decision.state(), decision.tally().cast()));
        }

        private void run(TaskSpec spec) {
            var _ = leader.role()
                    .handle(Fixtures.submitTask("t", TaskOrigin.KUBERNETES, "ns", "t", "", 1, spec, ""));
            commit();
            while (!told.isEmpty()) {
                List.copyOf(told.keySet()).forEach(this::end);
            }
            assertEquals(TaskPhase.COMPLETED, ledger.image().tasks().getFirst().phase());
        }

        /** The agent ends all steps that it was given. */
        private void end(@Nullable SessionId session) {
            for (var frame : Objects.requireNonNullElse(told.remove(session), List.<GatewayFrame>of())) {
                if (session != null && frame.hasAssign()) {
                    var result = StepResult.newBuilder()
                            .setStep(frame.getAssign().getStep())
                            .setOutcome(Outcome.SUCCEEDED)
                            .setValue("yes");
                    sessions().frames(session, List.of(AgentFrame.newBuilder().setResult(result).build()));
                    commit();
                }
            }
        }
    }
}
