package io.claudeflow.swarm.operator.backup;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.claudeflow.swarm.api.v1alpha1.SwarmTask;
import io.claudeflow.swarm.kit.config.Environment;
import io.claudeflow.swarm.kit.config.Settings;
import io.claudeflow.swarm.kit.kube.KubernetesClients;
import io.claudeflow.swarm.kit.transfer.S3Storage;
import io.claudeflow.swarm.mesh.backup.BackupOrder;
import io.claudeflow.swarm.mesh.backup.BackupPart;
import io.claudeflow.swarm.spec.ClusterNames;
import java.io.IOException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Arrays;
import java.util.Base64;
import java.util.EnumSet;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.Set;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import org.gaul.s3proxy.S3Proxy;
import org.gaul.s3proxy.auth.AuthenticationType;
import org.gaul.s3proxy.nio2blob.TransientNio2BlobStore;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Backups and restores with real files. */
class BackupTest {
    private static final String UID = "7c9e6679-7425-40de-944b-e07fc1f90ae7";
    private static final Instant NOON = Instant.parse("2026-12-27T12:00:00Z");
    private static final Set<BackupPart> ALL = EnumSet.of(BackupPart.LEDGER, BackupPart.MEMORY, BackupPart.MODELS);

    @TempDir
    private Path volume = Path.of("");
    private final FakeServices old = FakeServices.filled();
    private final FakeServices fresh = new FakeServices();

    private static BackupId id(long minutes) {
        return BackupId.of(NOON.plus(Duration.ofMinutes(minutes)), BackupId.Cause.SCHEDULED, UID);
    }

    private BackupStore store() {
        return new BackupStore(volume, null);
    }

    private List<String> backUp(BackupStore store, long minutes) throws IOException, InterruptedException {
        return List.copyOf(backUp(store, minutes, UID, old).gaps().values());
    }

    private static Backup.Stored backUp(BackupStore store, long minutes, String uid, Services services)
            throws IOException, InterruptedException {
        return new Backup(store, services, _ -> {}, Duration.ZERO).make(
                BackupId.of(id(minutes).time(), BackupId.Cause.SCHEDULED, uid),
                new ClusterNames("team", "demo"), new BackupOrder(uid, ALL, null, null, NOON, 6, null, null));
    }

    private String restore(BackupStore store, String from, Set<BackupPart> parts) throws IOException {
        return new Restore(store, fresh, _ -> {}).run(
                new BackupOrder("successor", parts, from, null, NOON, 6, null, null),
                from);
    }

    private void assertRefused(String from, Set<BackupPart> parts, String reason) {
        var refusal = String.valueOf(assertThrows(IOException.class, () -> restore(store(), from, parts)).getMessage());
        assertTrue(refusal.contains(reason), refusal);
        assertEquals(Map.of(), fresh.parts);
    }

    @Test
    void theGoldenFileOfFormat1IsRestored() throws IOException {
        try (var golden = Objects.requireNonNull(BackupTest.class.getResourceAsStream("backup-1.zip"))) {
            Files.copy(golden, volume.resolve("from-my-disk.zip"));
        }
        assertEquals("The backup from-my-disk has brought back a ledger with 1 task, 3 entries and 1 model."
                + " It has no SwarmTasks, so the results and artifacts of those that no longer exist are dropped.",
                restore(store(), "from-my-disk", ALL));
        old.parts.remove(BackupPart.SWARMTASKS);
        assertEquals(old.parts, fresh.parts);
        assertTrue(fresh.restored);
    }

    @Test
    void theGoldenFileOfFormat2IsRestored() throws IOException {
        try (var golden = Objects.requireNonNull(BackupTest.class.getResourceAsStream("backup-2.zip"))) {
            Files.copy(golden, volume.resolve("saved.zip"));
        }

        restore(store(), "saved", ALL);

        var tasks = Objects.requireNonNull(fresh.parts.get(BackupPart.SWARMTASKS))
                .stream()
                .flatMap(page -> Stream.of(KubernetesClients.JSON.unmarshal(page, SwarmTask[].class)))
                .map(task -> task.getMetadata().getName() + " " + task.getStatus().phase());
        assertEquals(List.of("hourly PENDING", "early COMPLETED", "edited COMPLETED", "failed FAILED",
                "hourly-20261229-0613 COMPLETED",
                "late COMPLETED", "running RUNNING", "running-early RUNNING"), tasks.toList());
        assertEquals(Set.of(BackupPart.SWARMTASKS, BackupPart.LEDGER, BackupPart.MEMORY), fresh.parts.keySet());
    }

    @Test
    void theFirstBackupOfARestoredSwarmTakesASilentPartFromItsOrigin() throws IOException, InterruptedException {
        backUp(store(), 0);
        restore(store(), "latest", ALL);
        fresh.silent.add(BackupPart.MEMORY);

        assertEquals(
                Map.of(BackupPart.MEMORY,
                        "The memory could not be read (nobody serves it), and is that of " + id(0) + "."),
                backUp(store(), 1, "successor", fresh).gaps());
    }

    /** Some bytes of a zip file, such as its times, mean nothing. */
    @Test
    void aFlippedBitIsRefusedBeforeAnythingIsWrittenOrChangesNothing() throws IOException, InterruptedException {
        backUp(store(), 0);
        var file = volume.resolve(id(0) + ".zip");
        var whole = Files.readAllBytes(file);
        int refused = 0;
        for (int at = 0; at < whole.length; at++) {
            var damaged = whole.clone();
            damaged[at] ^= (byte) (1 << at % 8);
            Files.write(file, damaged);
            fresh.parts.clear();
            try {
                restore(store(), "latest", ALL);
                assertEquals(old.parts, fresh.parts, "byte " + at);
            } catch (IOException e) {
                assertEquals(Map.of(), fresh.parts, "byte " + at);
                refused++;
            }
        }
        assertTrue(refused > whole.length / 2, refused + " of " + whole.length);
    }

    @Test
    void aCutFileIsRefusedBeforeAnythingIsWritten() throws IOException, InterruptedException {
        backUp(store(), 0);
        var file = volume.resolve(id(0) + ".zip");
        var whole = Files.readAllBytes(file);
        for (int length = 0; length < whole.length; length++) {
            Files.write(file, Arrays.copyOf(whole, length));
            assertRefused("latest", ALL, "the file is cut");
        }
    }

    @Test
    void aNewerFormatAnUnknownIdAndASwarmWithoutAMemoryAreRefused() throws IOException, InterruptedException {
        try (var zip = new ZipOutputStream(Files.newOutputStream(volume.resolve("newer.zip")))) {
            zip.putNextEntry(new ZipEntry("manifest.json"));
            zip.write("{\"format\": 3}".getBytes(StandardCharsets.UTF_8));
        }
        backUp(store(), 0);
        assertRefused("newer", ALL, "has format 3, and this release reads 1 to 2");
        assertRefused("misspelled", ALL, "has no such file");
        assertRefused("latest", Set.of(BackupPart.LEDGER, BackupPart.MODELS), "add spec.memory");
    }

    @Test
    void withoutABackupLatestStartsEmpty() throws IOException {
        assertTrue(restore(store(), "latest", ALL).contains("started empty"));
        assertEquals(Map.of(BackupPart.LEDGER, List.of("")), fresh.parts);
    }

    @Test
    void latestPassesOverSwarmsThatNeverHadData() throws IOException, InterruptedException {
        backUp(store(), 0);
        var empty = new FakeServices();
        empty.parts.put(BackupPart.SWARMTASKS, List.of("a template"));
        empty.parts.put(BackupPart.LEDGER, List.of("its run"));
        empty.incidental = true;
        backUp(store(), 1, "forgotten", empty);
        backUp(store(), 2, "forgotten", empty);
        var newest = backUp(store(), 3, "once_more", empty).id();

        var said = restore(store(), "latest", ALL);

        assertEquals(old.parts, fresh.parts);
        assertTrue(
                said.endsWith(
                        newest + " was passed over, because its swarm had started empty and had no data of its own."),
                said);
    }

    @Test
    void latestDoesNotBringBackWhatUsersHaveDeleted() throws IOException, InterruptedException {
        backUp(store(), 0);
        backUp(store(), 1, UID, new FakeServices());
        assertEquals(new LatestBackup(id(1).toString(), ""), LatestBackup.find(store(), ""));

        restore(store(), id(0).toString(), ALL);
        var emptied = backUp(store(), 2, "successor", new FakeServices()).id();
        assertEquals(
                new LatestBackup(emptied.toString(),
                        "The last backup of the SwarmCluster before that one is " + id(1) + "."),
                LatestBackup.find(store(), ""));
    }

    @Test
    void anInterruptedRestoreIsRepeatedFromTheSameBackup() throws IOException, InterruptedException {
        backUp(store(), 0);
        fresh.silent.add(BackupPart.MODELS);
        assertThrows(IOException.class, () -> restore(store(), "latest", ALL));
        assertFalse(fresh.restored);

        old.parts.put(BackupPart.MODELS, List.of("a newer model"));
        backUp(store(), 1);
        fresh.silent.clear();
        restore(store(), "latest", ALL);
        assertEquals(FakeServices.filled().parts, fresh.parts);
    }

    @Test
    void aPartThatDoesNotAnswerIsTakenFromThePreviousBackup() throws IOException, InterruptedException {
        assertEquals(List.of(), backUp(store(), 0));
        old.silent.add(BackupPart.LEDGER);
        old.parts.put(BackupPart.MEMORY, List.of("newer entries"));
        backUp(store(), 1);
        assertEquals(List.of("The ledger could not be read (nobody serves it), and is that of " + id(0) + "."),
                backUp(store(), 2));
        assertTrue(restore(store(), "latest", ALL).endsWith("Its ledger is that of " + id(0) + "."));
        assertEquals(old.parts, fresh.parts);

        old.silent.addAll(ALL);
        assertThrows(IOException.class, () -> backUp(store(), 3));
        assertEquals(List.of(id(2).incomplete(), id(1).incomplete(), id(0)), List.copyOf(store().list().keySet()));
    }

    @Test
    void pruningKeepsTheNewestAndOneOfEachDayForAWeekAndThoseThatAreNotItsOwn() {
        var all = new HashSet<>(LongStream.range(0, 240).mapToObj(hours -> id(-60 * hours)).toList());
        var longAgo = NOON.minus(Duration.ofDays(100));
        var others = Set.of(BackupId.of(longAgo, BackupId.Cause.REQUESTED, UID),
                BackupId.of(longAgo, BackupId.Cause.FINAL, UID),
                BackupId.of(longAgo, BackupId.Cause.SCHEDULED, "predecessor"));
        all.addAll(others);
        BackupId.surplus(all, UID, 2, NOON).forEach(all::remove);

        var kept = new HashSet<>(others);
        LongStream.of(0, 1, 13, 37, 61, 85, 109, 133, 157).forEach(hours -> kept.add(id(-60 * hours)));
        assertEquals(kept, all);
    }

    @Test
    void aLargeBackupGoesThroughS3ToASwarmOfAnotherName(@TempDir Path secret) throws Exception {
        var random = new Random(1);
        old.parts.put(BackupPart.MODELS, Stream.generate(() -> {
            var bytes = new byte[1 << 20];
            random.nextBytes(bytes);
            return Base64.getEncoder().encodeToString(bytes);
        }).limit(17).toList());
        Files.writeString(secret.resolve("accessKey"), "me");
        Files.writeString(secret.resolve("secretKey"), "secret");
        try (var blobs = new TransientNio2BlobStore()) {
            blobs.createContainer("bucket");
            var s3 = S3Proxy.builder()
                    .blobStore(blobs)
                    .endpoint(URI.create("http://127.0.0.1:0"))
                    .awsAuthentication(AuthenticationType.AWS_V4, "me", "secret")
                    .build();
            s3.start();
            try {
                var variables = Map.of(S3Storage.ENDPOINT, "http://127.0.0.1:" + s3.getPort(), S3Storage.REGION,
                        "us-east-1", S3Storage.CREDENTIALS, secret.toString());
                var storage = Objects.requireNonNull(S3Storage.from(Settings.of(variables), Environment.of(variables),
                        "", "spec.hiveMind.backup.storage"));
                var store = new BackupStore(volume, new BackupStore.Bucket(storage, "bucket/größe+1", "team/demo"));
                backUp(store, 0);
                assertTrue(store.list().firstEntry().getValue() > 16 << 20, "it takes several parts");

                restore(new BackupStore(volume, new BackupStore.Bucket(storage, "bucket/größe+1", "other/name")),
                        "team/demo/latest", ALL);
                assertTrue(old.parts.equals(fresh.parts));

                store.delete(id(0));
                assertEquals(Map.of(), store.list());
                Files.writeString(secret.resolve("secretKey"), "wrong");
                assertTrue(String.valueOf(assertThrows(IOException.class, store::list).getMessage()).contains("403"));
            } finally {
                s3.stop();
            }
        }
    }
}
