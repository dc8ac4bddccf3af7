package io.claudeflow.swarm.hivemind.leader;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertNull;

import io.claudeflow.swarm.hivemind.leader.term.LeaderConfig;
import io.claudeflow.swarm.hivemind.ledger.LedgerCommand;
import io.claudeflow.swarm.hivemind.ledger.LedgerView;
import io.claudeflow.swarm.hivemind.ledger.rules.Samples;
import io.claudeflow.swarm.hivemind.ledger.step.Step;
import io.claudeflow.swarm.mesh.agent.v1.GatewayFrame;
import io.claudeflow.swarm.mesh.agent.v1.Register;
import io.claudeflow.swarm.mesh.hivemind.AgentDeclaration;
import io.claudeflow.swarm.mesh.hivemind.HivemindCommand;
import io.claudeflow.swarm.mesh.hivemind.HivemindReply;
import io.claudeflow.swarm.mesh.hivemind.StepKey;
import io.claudeflow.swarm.mesh.hivemind.StepPlace;
import io.claudeflow.swarm.mesh.hivemind.TaskOrigin;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** How the first leader after an upgrade treats the agents from before it. */
class UpgradeTest extends TestLeader {
    @Override
    protected Duration reconnectTime() {
        return LeaderConfig.RECONNECT_TIME;
    }

    @Test
    void anAgentOfAnotherReleaseKeepsItsStepAndGetsNoNewOne() {
        restartWhileAStepRuns();
        release = "development";
        register("process",
                io.claudeflow.swarm.mesh.agent.v1.Step.newBuilder().setTaskUid("t").setAttempt(1).setEpoch(1).build());
        submit("second");
        commit();

        assertNotNull(step("t").holder());
        assertNull(step("second").holder());
        assertFalse(sent.stream().anyMatch(GatewayFrame::hasAssign));
        var presence = (HivemindReply.Presence) leader.role().handle(new HivemindCommand.ReadPresence()).result();
        assertEquals(Set.of(), presence.connectedAgentUids());
        assertEquals(Set.of("a"), presence.otherReleaseAgentUids());
    }

    @Test
    void anAgentKeepsItsStepWhileItMayBeLookingForTheReplicas() {
        restartWhileAStepRuns();

        pass(Duration.ofSeconds(40));
        assertNotNull(step("t").holder());

        pass(Duration.ofSeconds(6));
        assertNull(step("t").holder());
    }

    @Test
    void anAgentThatHasComeBackKeepsItsStepWhileTheReplicasAreStillSlow() {
        restartWhileAStepRuns();
        register("process",
                io.claudeflow.swarm.mesh.agent.v1.Step.newBuilder().setTaskUid("t").setAttempt(1).setEpoch(1).build());
        commit();

        pass(Duration.ofSeconds(40));
        assertNotNull(step("t").holder());

        pass(Duration.ofSeconds(6));
        assertNull(step("t").holder());
    }

    @Test
    void aJobWithAnAgentOfAnotherReleaseIsRefused() {
        var spec = Samples.SPEC.toBuilder().place(StepPlace.JOB).build();
        leader.applied(apply(Samples.submit("t", TaskOrigin.KUBERNETES, spec)));
        leader.applied(apply(new LedgerCommand.DeclareAgents(List.of(new AgentDeclaration("job", "job", "pod-job",
                "coder", 50, List.of(), List.of(), Map.of(), 1, false, 1, new StepKey("t", "", 1))), null)));
        release = "development";

        register("job", Register.newBuilder().setSession("job"));
        commit();

        assertEquals("OtherRelease", sent.getLast().getRefused().getCode());
        assertNull(step("t").holder());
    }

    private void restartWhileAStepRuns() {
        register("process");
        submit("t");
        commit();
        leader.leading(2, new LedgerView(ledger.image(), Step.NEVER));
        commit();
        sent.clear();
    }

    private void pass(Duration duration) {
        time += duration.toMillis();
        leader.tick();
        commit();
    }

    private Step step(String task) {
        return ledger.image().tasks().stream().filter(one -> one.uid().equals(task)).findFirst().orElseThrow().root();
    }
}
