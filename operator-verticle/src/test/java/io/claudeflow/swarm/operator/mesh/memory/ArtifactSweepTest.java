package io.claudeflow.swarm.operator.mesh.memory;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.claudeflow.swarm.kit.error.ErrorCode;
import io.claudeflow.swarm.kit.error.SwarmException;
import io.claudeflow.swarm.mesh.artifact.FileSpace;
import io.claudeflow.swarm.mesh.hivemind.HivemindCommand;
import io.claudeflow.swarm.mesh.hivemind.HivemindReply;
import io.claudeflow.swarm.mesh.memory.MemoryReply;
import io.claudeflow.swarm.operator.mesh.ledger.SwarmId;
import io.claudeflow.swarm.operator.mesh.ledger.TestLedger;
import java.time.InstantSource;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ArtifactSweepTest {
    @Test
    void aTaskIsDeletedOnlyWhenNeitherKubernetesNorTheLedgerHasIt() {
        var ledger = new TestLedger(new SwarmId("ns", "c", "uid", ""), () -> 0);
        ledger.answers(new HivemindReply.FoundTasks(Set.of("http")));
        var resource = UploadUseTest.task("metadata: {uid: resource}\nspec: {task: echo}");
        var all = Set.of("resource", "http", "gone");
        try (var sweep = new ArtifactSweep(_ -> MemoryReply.Usage.UNKNOWN, ledger,
                new UploadUse(() -> List.of(resource), InstantSource.system()),
                () -> {})) {
            assertThrows(SwarmException.class, () -> sweep.deleted(all), "the caches are not complete yet");
            sweep.start(Thread.ofVirtual().factory());

            assertEquals(Set.of("gone"), sweep.deleted(all));
            assertEquals(1, ledger.received(HivemindCommand.FindTasks.class).size());

            ledger.fails(ErrorCode.UNAVAILABLE, "no leader");
            assertThrows(SwarmException.class, () -> sweep.deleted(all));
        }
    }

    @ParameterizedTest
    @CsvSource({"639, MemoryHasRoom", "640, NearlyFull", "800, Full", "1000, Full"})
    void theWarningComesBeforeDataIsRefused(long usedMiB, String reason) {
        assertEquals(reason, MemorySpace.of(new MemoryReply.Usage(usedMiB << 20, 1_000L << 20)).reason());
    }

    @ParameterizedTest
    @CsvSource({"10239, 1, FolderHasRoom, 10.0 GiB", "10240, 0, Full, 10.0 GiB", "7, 0, DiskFull, 7 MiB"})
    void aFolderIsFineUntilItHasNoRoom(long usedMiB, long roomMiB, String reason, String used) {
        var space = new FileSpace(FileSpace.FOLDER, usedMiB << 20, 10L << 30, roomMiB << 20, 10L << 30);
        var condition = MemorySpace.of(space).orElseThrow();
        assertEquals(reason, condition.reason());
        assertEquals("The files of tasks use " + used + " of 10.0 GiB", condition.message().split(" \\(", -1)[0]);
    }
}
