package io.claudeflow.swarm.hivemind.leader;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.sun.management.ThreadMXBean;
import io.claudeflow.swarm.hivemind.Fixtures;
import io.claudeflow.swarm.hivemind.ledger.LedgerCommand;
import io.claudeflow.swarm.hivemind.ledger.swarm.SwarmSettings;
import io.claudeflow.swarm.hivemind.membership.UnchangingGroup;
import io.claudeflow.swarm.hivemind.port.RaftGroup;
import io.claudeflow.swarm.hivemind.port.SessionId;
import io.claudeflow.swarm.mesh.agent.v1.AgentFrame;
import io.claudeflow.swarm.mesh.agent.v1.Assign;
import io.claudeflow.swarm.mesh.agent.v1.GatewayFrame;
import io.claudeflow.swarm.mesh.agent.v1.Outcome;
import io.claudeflow.swarm.mesh.agent.v1.StepResult;
import io.claudeflow.swarm.mesh.decision.DecisionSettings;
import io.claudeflow.swarm.mesh.hivemind.HivemindCommand;
import io.claudeflow.swarm.mesh.hivemind.StepKey;
import io.claudeflow.swarm.mesh.hivemind.Strategy;
import io.claudeflow.swarm.mesh.hivemind.Subtask;
import io.claudeflow.swarm.mesh.hivemind.TaskOrigin;
import io.claudeflow.swarm.mesh.hivemind.TaskPhase;
import io.claudeflow.swarm.mesh.hivemind.TaskSpec;
import io.claudeflow.swarm.mesh.hivemind.Topology;
import io.claudeflow.swarm.mesh.hivemind.Workflow;
import java.lang.management.ManagementFactory;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * The work of the ledger and the leader for one step does not grow with the task. Work is counted in allocated bytes, which do not depend on
 * the machine's speed or load. {@code -Dsteps.few=1000} compares 1,000 steps with 10,000, and prints processor times too.
 */
class StepCostTest {
    private static final int FEW = Integer.getInteger("steps.few", 200);
    private static final ThreadMXBean THREADS = (ThreadMXBean) ManagementFactory.getThreadMXBean();

    enum Shape {
        PARALLEL,
        LIMITED,
        SEQUENTIAL,
        ADAPTIVE,
        STAGES,
        STAGES_IN_A_RING,
        STAGES_IN_A_TREE
    }

    @ParameterizedTest
    @EnumSource
    void tenTimesTheStepsCostLessThanTwiceAsMuchEach(Shape shape) {
        long few = new Swarm().bytesPerStep(shape, FEW);
        long many = new Swarm().bytesPerStep(shape, 10 * FEW);
        assertTrue(many < 2 * few, many + " bytes for a step among many, " + few + " among few");
    }

    private static TaskSpec spec(Shape shape, int steps) {
        var subtasks = switch (shape) {
            case PARALLEL, SEQUENTIAL, ADAPTIVE -> List.of(items("p", steps, 0));
            case LIMITED -> List.of(items("p", steps, 3));
            case STAGES, STAGES_IN_A_RING, STAGES_IN_A_TREE ->
                List.of(items("p", steps / 2, 0), items("q", steps / 2, 0, "p"));
        };
        return TaskSpec.shell("sum").with(new Workflow(subtasks, true)).with(switch (shape) {
            case SEQUENTIAL -> Strategy.SEQUENTIAL;
            case ADAPTIVE -> Strategy.ADAPTIVE;
            default -> Strategy.PARALLEL;
        });
    }

    private static Subtask items(String name, int count, int parallelism, String... dependsOn) {
        return Fixtures.subtask(name, name, List.of(dependsOn), null, null, Collections.nCopies(count, "i"),
                parallelism,
                false);
    }

    /** Ten agents that end each step at once, and a mesh operator that asks for the state and the placement after each. */
    private static final class Swarm extends TestLeader {
        long bytesPerStep(Shape shape, int steps) {
            group = new UnchangingGroup(
                    new RaftGroup.Members(List.of(new RaftGroup.Peer("0", 0, "host:1")), "0", Set.of("0")));
            lead();
            leader.applied(apply(new LedgerCommand.SetTopology(new SwarmSettings(switch (shape) {
                case STAGES_IN_A_RING -> Topology.RING;
                case STAGES_IN_A_TREE -> Topology.HIERARCHICAL;
                default -> Topology.MESH;
            }, List.of(), DecisionSettings.NONE, 1))));
            leader.applied(apply(new LedgerCommand.RemoveAgents(List.of("pod-a"), "it is not connected")));
            IntStream.range(0, 10).forEach(n -> join("agent-" + n, "coder"));
            commit();
            long bytes = THREADS.getCurrentThreadAllocatedBytes();
            long nanos = THREADS.getCurrentThreadCpuTime();
            ask(Fixtures.submitTask("t", TaskOrigin.KUBERNETES, "ns", "t", "", 1, spec(shape, steps), ""));
            while (!told.isEmpty()) {
                var frames = Map.copyOf(told);
                told.clear();
                sent.clear();
                frames.forEach((session, those) -> those.stream()
                        .filter(GatewayFrame::hasAssign)
                        .forEach(frame -> work(session, frame.getAssign())));
            }
            bytes = (THREADS.getCurrentThreadAllocatedBytes() - bytes) / steps;
            if (System.getProperty("steps.few") != null) {
                System.out.printf("%s, %d steps: %d bytes and %d µs each%n", shape, steps, bytes,
                        (THREADS.getCurrentThreadCpuTime() - nanos) / steps / 1_000);
            }
            assertEquals(TaskPhase.COMPLETED, ledger.image().tasks().getFirst().phase());
            return bytes;
        }

        private void work(SessionId session, Assign assign) {
            assertTrue(assign.getStep().getPath().isEmpty() || assign.getSerializedSize() < 24 * 1024);
            var key = new StepKey("t", assign.getStep().getPath(), assign.getStep().getAttempt());
            var step = ledger.image().tasks().getFirst().step(key.path());
            var holder = step == null ? null : step.holder();
            if (holder != null) {
                leader.applied(apply(new LedgerCommand.StepStarted(key, holder.agentUid())));
            }
            var result = StepResult.newBuilder().setStep(assign.getStep()).setOutcome(Outcome.SUCCEEDED);
            sessions().frames(session, List.of(AgentFrame.newBuilder().setResult(result.setValue("result")).build()));
            ask(new HivemindCommand.TailTasks(0, 10, Duration.ZERO));
            ask(new HivemindCommand.ReadPlacement("t"));
        }

        private void ask(HivemindCommand command) {
            var answer = leader.role().handle(command);
            commit();
            assertTrue(answer.succeeded(), () -> String.valueOf(answer.cause()));
        }
    }
}
