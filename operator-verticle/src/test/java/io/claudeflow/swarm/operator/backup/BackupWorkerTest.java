package io.claudeflow.swarm.operator.backup;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.claudeflow.swarm.mesh.backup.BackupOrder;
import io.claudeflow.swarm.mesh.backup.BackupPart;
import io.claudeflow.swarm.mesh.backup.BackupReport;
import io.claudeflow.swarm.spec.ClusterNames;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** The backup pod's rounds, with real files and a clock that the test moves. */
class BackupWorkerTest {
    private static final String UID = "7c9e6679-7425-40de-944b-e07fc1f90ae7";
    private static final Instant CREATED = Instant.parse("2026-12-27T12:00:00Z");
    private static final Duration INTERVAL = Duration.ofMinutes(1);

    private final FakeServices services = FakeServices.filled();
    private final Path volume;
    private final BackupWorker worker;
    private Instant now = CREATED;

    BackupWorkerTest(@TempDir Path folder) {
        volume = folder.resolve("backups");
        worker = new BackupWorker(new ClusterNames("team", "demo"), new BackupStore(volume, null), services, () -> now,
                Duration.ZERO);
    }

    /** Runs a round when the next scheduled backup is due. */
    private BackupReport round(int keep, @Nullable String request, @Nullable String deletion) {
        now = now.plus(INTERVAL);
        var order = new BackupOrder(UID, Set.of(BackupPart.LEDGER, BackupPart.MEMORY), null, INTERVAL, CREATED, keep,
                request, deletion);
        worker.take(order);
        worker.round();
        return worker.take(order);
    }

    private static List<String> ids(BackupReport report) {
        return Objects.requireNonNull(report.backups()).stream().map(BackupReport.Backup::id).toList();
    }

    @Test
    void theFinalBackupIsRepeatedUntilItIsComplete() {
        services.silent.add(BackupPart.MEMORY);
        round(6, BackupOrder.FINAL, null);
        var waiting = round(6, BackupOrder.FINAL, null);

        assertNull(waiting.answer());
        assertEquals(List.of("memory"), waiting.unsaved());
        assertEquals(List.of("20261227-120200-final-7c9e6679-incomplete"), ids(waiting));

        services.silent.clear();
        var done = round(6, BackupOrder.FINAL, null);

        assertEquals(List.of("20261227-120300-final-7c9e6679"), ids(done));
        assertEquals(new BackupReport.Answer(BackupOrder.FINAL, ids(done).getFirst()), done.answer());
    }

    @Test
    void theLastCompleteBackupStaysAndIsReportedHoweverLongAPartFails() {
        var complete = ids(round(55, null, null)).getFirst();
        services.silent.add(BackupPart.MEMORY);
        for (int rounds = 0; rounds < 60; rounds++) {
            round(55, null, null);
        }

        assertEquals(List.of(complete), Objects.requireNonNull(round(55, null, null).backups())
                .stream()
                .filter(backup -> !backup.incomplete())
                .map(BackupReport.Backup::id)
                .toList());
    }

    @Test
    void theSurplusIsPrunedAlthoughNoBackupCanBeWritten() throws IOException {
        round(6, null, null);
        round(6, null, null);
        var newest = ids(round(6, null, null)).getFirst();
        Files.createDirectories(volume.resolve(".partial/in-the-way"));

        var report = round(1, null, null);

        assertTrue(String.valueOf(report.problem()).startsWith("The last backup has failed"), report.problem());
        assertEquals(List.of(newest), ids(report));
    }

    @Test
    @EnabledOnOs(OS.LINUX)
    void onAFullVolumeTheOldestDailyBackupGivesWay() throws IOException {
        for (int day = 0; day < 3; day++) {
            round(1, null, null);
            now = now.plus(Duration.ofDays(1));
        }
        Files.createSymbolicLink(volume.resolve(".partial"), Path.of("/dev/full"));

        var report = round(1, null, null);

        assertNull(report.problem());
        assertEquals(List.of("20261230", "20261229", "20261228"),
                ids(report).stream().map(id -> id.substring(0, 8)).toList());
    }

    @Test
    void aDeletionRemovesAllOfItsBackupsOrNone() throws IOException {
        var id = ids(round(6, "now", null)).getFirst();
        var copied = Files.createFile(volume.resolve("copied.zip"));
        var outside = Files.createFile(volume.resolveSibling("outside.zip"));

        for (var wrong : List.of("misspelled", "../outside", "")) {
            var refused = round(6, null, id + "," + wrong);
            assertTrue(String.valueOf(refused.deletion()).contains("there is no backup '" + wrong + "'"));
            assertTrue(ids(refused).contains(id));
        }
        var report = round(6, null, id + ",copied@1");

        assertEquals(new BackupReport.Deletion(id + ",copied@1", null), report.deletion());
        assertFalse(ids(report).contains(id));
        assertFalse(Files.exists(copied));
        assertTrue(Files.exists(outside));
    }
}
