package io.claudeflow.swarm.operator.mesh.restore;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.claudeflow.swarm.api.v1alpha1.SwarmCluster;
import io.claudeflow.swarm.api.v1alpha1.SwarmTask;
import io.claudeflow.swarm.api.v1alpha1.task.ScheduleStatus;
import io.claudeflow.swarm.kit.kube.KubernetesClients;
import io.claudeflow.swarm.operator.mesh.ledger.SwarmId;
import io.claudeflow.swarm.operator.shared.condition.ConditionCatalog;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class TaskSuccessionTest {
    private static final SwarmId SWARM = new SwarmId("team", "new", "new-uid", "");
    private static final TaskSuccession SUCCESSION = new TaskSuccession(SWARM,
            List.of(cluster("new"), cluster("other")));
    private static final RestoredStatus STATUS = new RestoredStatus(SWARM, Instant.EPOCH);
    private static final String RELEASED = "conditions: [{type: ClusterResolved, status: 'False', reason: ClusterDeleted}]";

    private static SwarmCluster cluster(String name) {
        return KubernetesClients.JSON.unmarshal("metadata: {name: %1$s, uid: %1$s-uid}".formatted(name),
                SwarmCluster.class);
    }

    private static SwarmTask task(String uid, String spec, String status) {
        return KubernetesClients.JSON.unmarshal("metadata: {name: a, uid: %s, generation: 1}\nspec: {%s}\nstatus: {%s}"
                .formatted(uid, spec, status.replace("released", RELEASED)), SwarmTask.class);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            saved | old   | clusterUid: old-uid                   | SAME      | false
            saved | new   | released                              | SAME      | true
            saved | other | clusterUid: other-uid                 | OTHER     | false
            later | new   | clusterUid: new-uid, ledgerUid: saved | SAME      | true
            later | old   | released, ledgerUid: saved            | SAME      | true
            later | new   | phase: Pending                        | UNTOUCHED | true
            later | other | phase: Pending                        | OTHER     | false
            later | new   | released                              | OTHER     | true
            later | old   | released                              | OTHER     | false
            later | new   | clusterUid: old-uid, phase: Completed | OTHER     | false
            """)
    void aTaskOfTheSameNameIsJudgedByItsHistory(String uid, String clusterRef, String status,
            TaskSuccession.Relation relation, boolean saved) {
        var present = task(uid, "clusterRef: " + clusterRef, status);

        assertEquals(relation, SUCCESSION.relation(present, task("saved", "", "")));
        assertEquals(saved, SUCCESSION.saves(present));
    }

    @ParameterizedTest
    @CsvSource({"old, old-uid, true, false, true", "new, old-uid, false, true, true",
        "new, old-uid, false, false, false",
        "other, old-uid, false, true, false", "other, other-uid, true, true, false", "new, new-uid, true, true, false"})
    void onlyTheTasksOfADeletedSwarmAreInherited(String clusterRef, String bound, boolean inLedger, boolean retried,
            boolean inherited) {
        assertEquals(inherited, SUCCESSION.inherits(
                task("a", "clusterRef: " + clusterRef, "phase: Failed, clusterUid: " + bound), inLedger, retried));
    }

    @Test
    void aTemplateKeepsItsLastRunWhenItsSwarmIsReplaced() {
        var template = task("saved", "",
                "clusterUid: old-uid, schedule: {nextRunAt: next, lastRunAt: last, lastRun: run, resumedAt: once}");

        assertEquals(new ScheduleStatus(null, "last", "run", "once", null, null),
                STATUS.inherited(template).schedule());
        assertEquals(new ScheduleStatus(null, "last", "run", null, null, null),
                STATUS.recreated(task("later", "", ""), template).schedule());
    }

    @Test
    void aRetryThatWasPendingInTheBackupIsRefused() {
        var spec = "rerun: {number: 2}";

        var status = STATUS.recreated(task("later", spec, ""), task("saved", spec, "phase: Failed, rerun: 1"));

        assertEquals(2, status.rerun());
        assertEquals(ConditionCatalog.CHANGE_REFUSED, status.conditions().getLast().getReason());
    }
}
