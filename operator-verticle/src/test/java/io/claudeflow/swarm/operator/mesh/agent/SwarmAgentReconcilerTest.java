package io.claudeflow.swarm.operator.mesh.agent;

import static io.claudeflow.swarm.operator.Said.message;
import static io.claudeflow.swarm.operator.Said.said;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.claudeflow.swarm.api.v1alpha1.SwarmAgent;
import io.claudeflow.swarm.api.v1alpha1.agent.SwarmAgentStatus.Phase;
import io.claudeflow.swarm.kit.error.ErrorCode;
import io.claudeflow.swarm.kit.error.SwarmException;
import io.claudeflow.swarm.mesh.hivemind.HivemindCommand.DeclareAgents;
import io.claudeflow.swarm.operator.Golden;
import io.claudeflow.swarm.operator.TestSwarm;
import io.claudeflow.swarm.operator.mesh.agent.SwarmAgentReconciler.SwarmAgentParts;
import io.claudeflow.swarm.operator.mesh.neural.ModelReport;
import io.claudeflow.swarm.operator.shared.adapter.kube.ReconcileTriggers;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodBuilder;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** What the mesh operator does for a SwarmAgent, and what users see of it. */
class SwarmAgentReconcilerTest {
    private final TestSwarm swarm = new TestSwarm("{topology: mesh}");
    private final SwarmAgentReconciler reconciler = new SwarmAgentReconciler(
            new SwarmAgentParts(swarm.id, Golden.IMAGES, swarm.clusters, swarm.agents,
                    new ReconcileTriggers<>("test"), swarm.ledger.ledgerState,
                    swarm -> new ModelReport(swarm, List.of(), Map.of(), null), swarm.ledger.states,
                    swarm.ledger.declarations, swarm.ledger.gate, swarm.ledger.podEnds,
                    swarm.ledger.drain, swarm.pacing, swarm.eventRecorder, swarm.clock),
            new Pods(), swarm.nanos::get);
    private final SwarmAgent agent = swarm.apply(SwarmAgent.class, "a", "{type: coder}");

    private final class Pods implements AgentPods {
        @Override
        public @Nullable Pod of(HasMetadata its) {
            return swarm.client.pods().inNamespace(swarm.namespace).withName(its.getMetadata().getName()).get();
        }

        @Override
        public void made(Pod pod) {
            // It is in the API.
        }
    }

    @AfterEach
    void close() {
        swarm.close();
    }

    private @Nullable Pod pod() {
        return new Pods().of(agent);
    }

    private String podUid() {
        var pod = pod();
        return pod == null ? "" : pod.getMetadata().getUid();
    }

    /** Reconciles the agent; returns it as users see it then. */
    private SwarmAgent reconciled() {
        swarm.reconcile(reconciler, agent);
        return swarm.now(agent);
    }

    private String ready() {
        return said(reconciled().getStatus().conditions(), "Ready");
    }

    @Test
    void aNewAgentGetsAPodAndStarts() {
        var status = reconciled().getStatus();
        assertNotNull(pod());
        assertEquals(Phase.STARTING, status.phase());
        assertEquals("True/Resolved", said(status.conditions(), "ClusterResolved"));
        assertEquals("False/Starting", said(status.conditions(), "Ready"));
        assertEquals(1, status.observedGeneration());
    }

    @Test
    void itIsReadyWhileItHasAStreamToTheHiveMind() {
        swarm.ledger.connected(agent.getMetadata().getUid());
        assertEquals("True/Connected", ready());
        swarm.ledger.connected();
        assertEquals("False/Disconnected", ready());
    }

    @Test
    void nothingIsWrittenWhileNothingChanges() {
        var before = reconciled().getMetadata().getResourceVersion();
        var pod = podUid();
        assertEquals(before, reconciled().getMetadata().getResourceVersion());
        assertEquals(pod, podUid());
    }

    @Test
    void anAgentOfAnotherReleaseKeepsItsPodUntilItsStepsHaveEnded() {
        reconciled();
        var before = podUid();
        swarm.ledger.present(Set.of(), Set.of(agent.getMetadata().getUid()));
        swarm.ledger.busy = Set.of(agent.getMetadata().getUid());
        swarm.apply(SwarmAgent.class, "a", "{type: tester}");

        var conditions = reconciled().getStatus().conditions();
        assertEquals("False/OtherRelease", said(conditions, "Ready"));
        assertTrue(message(conditions, "Ready").contains("The image agent:1 "));
        assertEquals(before, podUid());

        swarm.ledger.busy = Set.of();
        swarm.nanos.addAndGet(UnfinishedSteps.INTERVAL.toNanos());
        reconciled();
        assertNotEquals(before, podUid());
    }

    @Test
    void aChangedSpecReplacesThePod() {
        reconciled();
        var before = podUid();
        swarm.apply(SwarmAgent.class, "a", "{type: tester}");
        var status = reconciled().getStatus();
        assertEquals("False/Replacing", said(status.conditions(), "Ready"));
        assertEquals(2, status.observedGeneration());
        assertEquals("False/Starting", ready());
        assertNotEquals(before, podUid());
    }

    @Test
    void aPodThatFailedIsMadeAgain() {
        reconciled();
        var before = podUid();
        swarm.client.resource(pod())
                .editStatus(pod -> new PodBuilder(pod).editOrNewStatus().withPhase("Failed").endStatus().build());
        assertEquals("False/PodFailed", ready());
        assertEquals("False/Starting", ready());
        assertNotEquals(before, podUid());
    }

    @Test
    void aPodOfItsNameThatIsNotItsOwnIsLeftAlone() {
        var foreign = swarm.client.resource(new PodBuilder().withNewMetadata()
                .withName("a")
                .withNamespace(swarm.namespace)
                .endMetadata()
                .withNewSpec()
                .withServiceAccountName(swarm.id.names().agentAccount())
                .addNewContainer()
                .withName("x")
                .withImage("x")
                .endContainer()
                .endSpec()
                .build()).create();
        assertEquals("False/NameTaken", ready());
        assertEquals(foreign.getMetadata().getUid(), podUid());
        assertTrue(swarm.reconcile(reconciler, agent).getScheduleDelay().isPresent(), "looks again");
    }

    @Test
    void aPodThatTheApiForbidsIsTriedAgainAfterGrowingPauses() {
        var account = swarm.client.serviceAccounts().inNamespace(swarm.namespace);
        account.withName(swarm.id.names().agentAccount()).delete();
        var status = reconciled().getStatus();
        assertEquals("False/Refused", said(status.conditions(), "Ready"));
        assertTrue(message(status.conditions(), "Ready").contains("forbidden"));
        long first = swarm.reconcile(reconciler, agent).getScheduleDelay().orElseThrow();
        swarm.pass(Duration.ofSeconds(20));
        assertTrue(swarm.reconcile(reconciler, agent).getScheduleDelay().orElseThrow() > 2 * first);
        swarm.account();
        assertEquals("False/Starting", ready());
    }

    @Test
    void theLedgerLearnsOfEachPodOnce() {
        reconciled();
        reconciled();
        var told = swarm.ledger.received(DeclareAgents.class);
        assertEquals(1, told.size());
        assertEquals(podUid(), told.getFirst().agents().getFirst().podUid());
    }

    @Test
    void aLostHiveMindDoesNotHideWhatThePodDoes() {
        swarm.ledger.fails(ErrorCode.UNAVAILABLE, "no leader");
        assertThrows(SwarmException.class, () -> swarm.reconcile(reconciler, agent), "tried again later");
        assertEquals("False/Starting", said(swarm.now(agent).getStatus().conditions(), "Ready"));
    }

    @Test
    void aStatusIsNotWrittenOverAChangeThatWasNotSeen() {
        swarm.apply(SwarmAgent.class, "a", "{type: tester}");
        swarm.reconcileOutdated(reconciler, agent);
        assertNull(swarm.now(agent).getStatus());
        assertEquals(2, reconciled().getStatus().observedGeneration());
    }

    @Test
    void anAgentOfAnotherSwarmIsLeftAlone() {
        swarm.apply(SwarmAgent.class, "a", "{type: coder, clusterRef: other}");
        assertNull(reconciled().getStatus());
        assertNull(pod());
    }

    @Test
    void anAgentThatIsBeingDeletedGetsNoPod() {
        swarm.beginDeletion(agent);
        assertNull(reconciled().getStatus());
        assertNull(pod());
    }

    @Test
    void theEndOfItsSwarmFreesTheAgentForAnotherOne() {
        reconciled();
        swarm.ledger.drain.end();
        var status = reconciled().getStatus();
        assertEquals("False/ClusterDeleted", said(status.conditions(), "ClusterResolved"));
        assertNull(status.clusterUid());
        assertNull(pod());
    }
}
