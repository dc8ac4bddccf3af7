package io.claudeflow.swarm.operator.mesh.delivery;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.claudeflow.swarm.api.v1alpha1.SwarmTask;
import io.claudeflow.swarm.forges.ForgeException;
import io.claudeflow.swarm.kit.error.ErrorCode;
import io.claudeflow.swarm.kit.error.SwarmException;
import io.claudeflow.swarm.kit.text.Sha256;
import io.claudeflow.swarm.mesh.hivemind.DeliveryNames;
import io.claudeflow.swarm.operator.CallingThread;
import io.claudeflow.swarm.operator.mesh.delivery.Deliveries.Outcome;
import io.claudeflow.swarm.operator.shared.condition.ConditionCatalog;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class DeliveriesTest extends DeliveryFixture {
    private final List<Thread> threads = new ArrayList<>();
    private final Deliveries deliveries = deliveries(work -> {
        threads.add(SWARM.threads.newThread(work));
        return threads.getLast();
    });
    private final SwarmTask task = task("");
    private final Semaphore arrived = new Semaphore(0);
    private final CompletableFuture<Void> released = new CompletableFuture<>();

    DeliveriesTest(@TempDir Path folder) {
        super(folder);
    }

    @AfterEach
    void stop() {
        deliveries.close();
        finish();
    }

    /** Lets the calls of that method wait until {@link #finish}. */
    private void hold(String method) {
        server.before(method, () -> {
            arrived.release();
            released.join();
        });
    }

    private void finish() {
        released.complete(null);
        threads.forEach(DeliveryFixture::join);
    }

    private void beginAndMeetARateLimit() {
        server.fail("push", ForgeException.unavailable("rate limit", Duration.ofHours(1)));
        deliveries.deliver(task);
        assertEquals("fix", awaitNews());
        assertEquals(new Outcome.UnderWay("rate limit"), deliveries.deliver(task));
        server.recover();
    }

    @Test
    void aServerThatWasAwayIsTriedAgain() {
        server.before("open", () -> {
            server.recover();
            throw ForgeException.unavailable("it is away", Duration.ZERO);
        });

        deliveries.deliver(task);
        finish();

        assertInstanceOf(Outcome.Delivered.class, deliveries.deliver(task));
        assertEquals(2, Collections.frequency(server.calls, "open"));
    }

    @Test
    void theNextTryComesNoEarlierThanTheServerAsks() {
        var times = new ArrayList<Long>();
        var asked = Duration.ofMillis(900);
        server.before("checkAccess", () -> {
            times.add(System.nanoTime());
            if (times.size() == 1) {
                throw ForgeException.unavailable("rate limit", asked);
            }
        });

        deliveries.check(task);
        finish();

        assertEquals(new Outcome.Ready(), deliveries.check(task));
        assertTrue(times.getLast() - times.getFirst() >= asked.toNanos(), times::toString);
    }

    @Test
    void aMemoryOrAKubernetesApiThatIsAwayIsWaitedFor() {
        server.fail("checkAccess", new KubernetesClientException("the API is away"));
        assertEquals(new Outcome.UnderWay("the API is away"), check(task));

        memory.failure = new SwarmException(ErrorCode.UNAVAILABLE, "the memory is away");
        assertEquals(new Outcome.UnderWay("the memory is away"), deliver(task));
    }

    @Test
    void aRefusalIsFinal() {
        server.fail("push", ForgeException.refused("a rule forbids it"));

        assertFailed("a rule forbids it", deliver(task));
        assertEquals(1, Collections.frequency(server.calls, "push"));
    }

    @Test
    void aDefectEndsTheDeliveryWithoutShowingItsMessage() {
        server.fail("push", new IllegalStateException("it may have the token"));

        assertEquals(new Outcome.Stopped(ConditionCatalog.DELIVERY_FAILED,
                "a defect of the operator has ended it: IllegalStateException"), deliver(task));
    }

    @Test
    void noPatchStaysOnTheDisk() throws IOException {
        server.fail("push", ForgeException.refused("no"));
        assertFailed("no", deliver(task));
        server.recover();
        delivered(task);

        try (var left = Files.list(scratch)) {
            assertEquals(List.of(), left.toList());
        }
    }

    @Test
    void aCheckIsRepeatedOnlyForANewSpecAndADeliveryOnlyForARetry() {
        var direct = deliveries(new CallingThread());
        direct.check(task);
        direct.check(task);
        assertEquals(1, Collections.frequency(server.calls, "checkAccess"));
        task.getMetadata().setGeneration(2L);
        direct.check(task);
        assertEquals(2, Collections.frequency(server.calls, "checkAccess"));

        direct.deliver(task);
        task.getMetadata().setGeneration(3L);
        direct.deliver(task);
        assertEquals(1, Collections.frequency(server.calls, "push"));
        direct.deliver(task("fix", "", "rerun: 1"));
        assertEquals(2, Collections.frequency(server.calls, "push"));
    }

    @Test
    void aCancelledDeliveryIsNotTriedAgain() {
        assertEquals(Optional.empty(), deliveries.cancel(task));
        beginAndMeetARateLimit();

        deliveries.cancel(task);
        finish();

        assertEquals(Optional.empty(), deliveries.cancel(task));
        assertNothingDelivered();
    }

    @Test
    void theDeliveryOfADeletedTaskIsNotTriedAgain() {
        beginAndMeetARateLimit();

        deliveries.forget(task.ledgerUid());
        finish();

        assertNothingDelivered();
    }

    @Test
    void aTryThatHasReachedTheServerEndsAndIsReportedDespiteACancellation() throws InterruptedException {
        hold("open");
        deliveries.deliver(task);
        assertTrue(arrived.tryAcquire(1, TimeUnit.MINUTES));

        assertEquals(Optional.of(new Outcome.UnderWay("")), deliveries.cancel(task));
        finish();

        assertInstanceOf(Outcome.Delivered.class, deliveries.cancel(task).orElseThrow());
    }

    @Test
    void aSlowHostGetsEightCallsAtATimeAndHoldsUpNoOtherHost() throws InterruptedException {
        hold("checkAccess");
        IntStream.range(0, 8).forEach(number -> deliveries.check(task("slow-" + number, "", "")));
        assertTrue(arrived.tryAcquire(8, 1, TimeUnit.MINUTES));
        var ninth = task("ninth", "", "");
        deliveries.check(ninth);

        deliveries.check(task("other",
                "inputs: [{git: {url: 'https://other.invalid/acme/shop', secretRef: {name: forge}}}]", ""));
        assertEquals("other", awaitNews());
        deliveries.cancel(ninth);
        finish();

        assertEquals(8, Collections.frequency(server.calls, "checkAccess"));
    }

    @Test
    void eachTaskHasABranchOfItsOwnThatARestoreKeeps() {
        var branch = Deliveries.branch(task("fix.v2", "pullRequest: {}", ""));
        assertEquals("swarm/fix-v2-" + Sha256.hex(uidOf("fix.v2")).substring(0, 8), branch);

        var restored = task("fix.v2", "pullRequest: {}", "ledgerUid: " + uidOf("fix.v2"));
        restored.getMetadata().setUid("another");
        assertEquals(branch, Deliveries.branch(restored));
        assertTrue(DeliveryNames.defaultBranch("x".repeat(253), "uid").matches("swarm/x{40}-[0-9a-f]{8}"));
    }
}
