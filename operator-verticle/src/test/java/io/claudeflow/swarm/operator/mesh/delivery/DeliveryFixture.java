package io.claudeflow.swarm.operator.mesh.delivery;

import static io.claudeflow.swarm.forges.contract.Clone.File.plain;
import static io.claudeflow.swarm.operator.TestTasks.assertContains;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.claudeflow.swarm.api.v1alpha1.SwarmTask;
import io.claudeflow.swarm.forges.contract.Clone;
import io.claudeflow.swarm.forges.fake.FakeRepository;
import io.claudeflow.swarm.forges.fake.FakeServer;
import io.claudeflow.swarm.mesh.hivemind.DeliveryNames;
import io.claudeflow.swarm.operator.FakeChanges;
import io.claudeflow.swarm.operator.TestSwarm;
import io.claudeflow.swarm.operator.TestTasks;
import io.claudeflow.swarm.operator.mesh.delivery.Deliveries.Outcome;
import io.claudeflow.swarm.operator.mesh.feedback.FollowUpFeedback;
import io.claudeflow.swarm.operator.mesh.ledger.TestLedger;
import io.claudeflow.swarm.operator.shared.condition.ConditionCatalog;
import io.fabric8.kubernetes.api.model.ObjectMetaBuilder;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import org.junit.jupiter.api.BeforeAll;

/** A repository with the branch main, and a task whose work has changed one file in it. Only the Secrets are in the Kubernetes API. */
abstract class DeliveryFixture {
    static final String BRANCH = "swarm/fix";
    static final String TIME = "2026-01-01T00:00:00Z";
    /** The tests share it, and none of them changes the Secret forge. */
    static final TestSwarm SWARM = new TestSwarm("{topology: mesh}");

    final FakeServer server = new FakeServer();
    final FakeRepository repository = server.add("shop");
    final FakeChanges memory = new FakeChanges();
    final TestLedger ledger = new TestLedger(SWARM.id, () -> 0);
    final Path scratch;
    final Clone person;
    final String base;
    private final BlockingQueue<String> changed = new LinkedBlockingQueue<>();

    DeliveryFixture(Path folder) {
        scratch = folder.resolve("scratch");
        person = server.cloneOf(repository.url, folder);
        base = person.push("main", plain("cart.py", "old"));
        memory.baseCommit = base;
        workWrites("fixed");
    }

    @BeforeAll
    static void createSecret() {
        TestTasks.secret(SWARM, "forge", Map.of("token", new FakeServer().token("swarm")));
    }

    /** Replaces the stored changes by a new content of cart.py. */
    final void workWrites(String content) {
        memory.archives.clear();
        store("task", plain("a/cart.py", "old"), plain("b/cart.py", content));
    }

    final void store(String step, Clone.File... files) {
        try {
            memory.add(step, person.changes(files));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Returns the field of a spec that makes the repository its input, with further fields for git. */
    String input(String more) {
        return "inputs: [{git: {url: '" + repository.url + "', secretRef: {name: forge}, " + more + "}}]";
    }

    static String uidOf(String name) {
        return UUID.nameUUIDFromBytes(name.getBytes(UTF_8)).toString();
    }

    SwarmTask task(String spec) {
        return task("fix", spec, "");
    }

    /** Returns a task that is being delivered. The fields replace the usual ones of its spec and its status. */
    SwarmTask task(String name, String spec, String status) {
        var task = new SwarmTask();
        task.setMetadata(new ObjectMetaBuilder().withName(name)
                .withNamespace(SWARM.namespace)
                .withUid(uidOf(name))
                .withGeneration(1L)
                .build());
        task.setSpec(TestTasks.spec("task: ./fix.sh, pullRequest: {branch: " + BRANCH + "}, " + input(""), spec));
        task.setStatus(TestTasks.status("phase: Running, pullRequest: {state: Delivering, committedAt: '" + TIME + "'}",
                status));
        return task;
    }

    Deliveries deliveries(ThreadFactory threads) {
        return new Deliveries(new Deliveries.Parts(new ForgeAccess(server, SWARM.client),
                new FollowUpFeedback(SWARM.cache(SwarmTask.class), SWARM.client), memory, ledger, scratch,
                threads, changed::add));
    }

    /** Waits until a task has a new outcome, and returns the task's name. */
    String awaitNews() {
        try {
            return Objects.requireNonNull(changed.poll(1, TimeUnit.MINUTES), "no task has a new outcome");
        } catch (InterruptedException e) {
            throw new IllegalStateException(e);
        }
    }

    /** Returns the outcome of the first try, in an operator that has just started. */
    Outcome check(SwarmTask task) {
        return firstTry(deliveries -> deliveries.check(task));
    }

    /** Returns the outcome of the first try, in an operator that has just started. */
    Outcome deliver(SwarmTask task) {
        return firstTry(deliveries -> deliveries.deliver(task));
    }

    private Outcome firstTry(Function<Deliveries, Outcome> request) {
        var started = new ArrayList<Thread>();
        try (var deliveries = deliveries(work -> {
            started.add(SWARM.threads.newThread(work));
            return started.getLast();
        })) {
            var _ = request.apply(deliveries);
            awaitNews();
            return request.apply(deliveries);
        } finally {
            started.forEach(DeliveryFixture::join);
            changed.clear();
        }
    }

    static void join(Thread thread) {
        try {
            assertTrue(thread.join(Duration.ofMinutes(1)), "the delivery has not ended");
        } catch (InterruptedException e) {
            throw new IllegalStateException(e);
        }
    }

    /** Delivers the task, and returns the pull request that its outcome names. */
    FakeRepository.PullRequest delivered(SwarmTask task) {
        return repository.pullRequest(assertInstanceOf(Outcome.Delivered.class, deliver(task)).number());
    }

    /** A person commits on top of the swarm's branch. */
    String personCommits() {
        person.reset(repository.tip(BRANCH).id());
        return person.push(BRANCH, plain("review", "x"));
    }

    String contentOnBranch(String path) {
        return Objects.requireNonNull(repository.tip(BRANCH).files().get(path), path).content();
    }

    void assertNothingDelivered() {
        assertEquals(Set.of("main"), repository.branchNames());
        assertEquals(List.of(), repository.pullRequests);
    }

    static void assertStopped(String reason, String words, Outcome outcome) {
        var stopped = assertInstanceOf(Outcome.Stopped.class, outcome);
        assertEquals(reason, stopped.reason(), stopped.message());
        assertContains(words, stopped.message());
    }

    static void assertFailed(String words, Outcome outcome) {
        assertStopped(ConditionCatalog.DELIVERY_FAILED, words, outcome);
    }

    final SwarmTask scheduledRun(String name) {
        var run = task(name, "", "");
        run.getMetadata().getAnnotations().put(DeliveryNames.RECURRING, "true");
        return run;
    }
}
