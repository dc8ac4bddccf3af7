package io.claudeflow.swarm.operator.mesh.report;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.claudeflow.swarm.api.v1alpha1.SwarmCluster;
import io.claudeflow.swarm.mesh.backup.BackupReport;
import io.claudeflow.swarm.operator.shared.condition.ConditionState;
import io.fabric8.kubernetes.client.utils.KubernetesSerialization;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class BackupViewTest {
    private static final Instant CREATED = Instant.parse("2030-01-01T00:00:00Z");
    private static final SwarmCluster CLUSTER = new KubernetesSerialization().unmarshal("""
            apiVersion: swarm.claudeflow.io/v1alpha1
            kind: SwarmCluster
            metadata: {name: saved, creationTimestamp: "2030-01-01T00:00:00Z"}
            spec: {hiveMind: {backupEnabled: true, backupInterval: 1h}}
            """, SwarmCluster.class);

    @ParameterizedTest
    @CsvSource({"-600, 119, Scheduled", "-600, 121, Overdue", "60, 179, Scheduled", "60, 181, Overdue"})
    void aBackupIsOverdueTwoIntervalsAfterTheLastCompleteOneOrAfterTheCreation(int savedMinute, int minute,
            String reason) {
        var incomplete = new BackupReport.Backup("newer", CREATED.plusSeconds(60L * minute), 1, true);
        var saved = new BackupReport.Backup("last", CREATED.plusSeconds(60L * savedMinute), 1, false);

        var view = BackupView.of(CLUSTER, false,
                new BackupReport(List.of(incomplete, saved), null, null, null, null, null, null),
                CREATED.plusSeconds(60L * minute));

        assertEquals(List.of(reason), view.conditions().stream().map(ConditionState::reason).toList());
    }
}
