package io.claudeflow.swarm.operator.mesh.delivery;

import io.claudeflow.swarm.api.v1alpha1.SwarmTask;
import io.claudeflow.swarm.api.v1alpha1.task.PullRequestSpec;
import io.claudeflow.swarm.api.v1alpha1.task.PullRequestStatus;
import io.claudeflow.swarm.forges.Forge;
import io.claudeflow.swarm.forges.ForgeException;
import io.claudeflow.swarm.forges.RepositoryUrl;
import io.claudeflow.swarm.forges.Reviews;
import io.claudeflow.swarm.kit.error.SwarmException;
import io.claudeflow.swarm.mesh.hivemind.DeliveryNames;
import io.claudeflow.swarm.operator.mesh.feedback.FollowUpFeedback;
import io.claudeflow.swarm.operator.mesh.ledger.HivemindClient;
import io.claudeflow.swarm.operator.mesh.memory.MemoryGateway;
import io.claudeflow.swarm.operator.shared.condition.ConditionCatalog;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Semaphore;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Checks and delivers tasks in the background, a few for each host at a time, so that a large patch or a slow server holds up no reconciliation.
 * It keeps nothing that has to survive a restart. Any thread.
 */
public final class Deliveries implements AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(Deliveries.class);
    private static final int CALLS_PER_HOST = 8;
    /** How long a server may be away. A mistyped host has to fail soon, whereas finished work is worth a longer wait. */
    private static final Duration CHECK_TIMEOUT = Duration.ofSeconds(30);
    private static final Duration DELIVERY_TIMEOUT = Duration.ofMinutes(15);
    private static final Duration RATE_LIMIT_TIMEOUT = Duration.ofHours(3);
    private static final Duration MAX_BACKOFF = Duration.ofSeconds(30);

    private final Parts parts;
    private final Map<String, Job> jobs = new ConcurrentHashMap<>();
    private final Map<String, Semaphore> hosts = new ConcurrentHashMap<>();

    /**
     * @param scratch the folder for the patches that are being delivered
     * @param changed is told the name of a task that has a new outcome
     */
    public record Parts(ForgeAccess access, FollowUpFeedback feedback, MemoryGateway memory, HivemindClient hivemind,
            Path scratch,
            ThreadFactory threads, Consumer<String> changed) {}

    /** What has become of a check or a delivery. */
    public sealed interface Outcome {
        /** @param problem why it has to be tried again; empty: this is the first try */
        record UnderWay(String problem) implements Outcome {}

        /** The check has found no obstacle. */
        record Ready() implements Outcome {}

        record Delivered(String url, long number, String base, String commit, List<String> warnings,
                boolean conflicts) implements Outcome {}

        /** @param consequence what that has meant for an earlier pull request, as a clause; empty: there is none */
        record NoChanges(String consequence, List<String> warnings) implements Outcome {
            public NoChanges() {
                this("", List.of());
            }
        }

        record Stopped(String reason, String message) implements Outcome {}
    }

    public Deliveries(Parts parts) {
        this.parts = parts;
    }

    /** The field may have been removed since the delivery began. */
    static PullRequestSpec wanted(SwarmTask task) {
        return Objects.requireNonNullElseGet(task.getSpec().pullRequest(),
                () -> new PullRequestSpec(null, null, List.of(), null, null, null, null, null, null, null, null));
    }

    /** When the work of a task that is being delivered was done. */
    static Instant committedAt(SwarmTask task) {
        return Instant
                .parse(Objects.requireNonNull(Objects.requireNonNull(task.getStatus().pullRequest()).committedAt()));
    }

    public static String branch(SwarmTask task) {
        return Objects.requireNonNullElseGet(wanted(task).branch(),
                () -> DeliveryNames.defaultBranch(task.getMetadata().getName(), task.ledgerUid()));
    }

    /** Whether the swarm has opened that pull request on a branch of its own. */
    public static boolean isOwn(Reviews.Pull pull) {
        return pull.own() && !pull.fromFork() && pull.branch().startsWith(DeliveryNames.BRANCH_PREFIX);
    }

    /**
     * Whether a protection keeps the swarm from the branch of a pull request, even if the token may push there. On the swarm's own branch, only what the
     * server's rules forbid counts. Blocks.
     */
    public static boolean isProtected(Reviews reviews, Reviews.Pull pull) {
        return !isOwn(pull) && reviews.isProtected(pull.branch());
    }

    /** Begins the check of the task's present spec, unless that has begun. */
    public Outcome check(SwarmTask task) {
        return outcome(task, "check " + task.getMetadata().getGeneration(), CHECK_TIMEOUT,
                () -> {
                    var delivery = new Delivery(task, parts);
                    var checked = delivery.check();
                    // A changed spec is checked anew, and the work must not begin with the old one.
                    return checked instanceof Outcome.Ready && delivery.addFeedback()
                            ? new Outcome.UnderWay("")
                            : checked;
                });
    }

    /** Begins the delivery, unless that has begun. */
    public Outcome deliver(SwarmTask task) {
        return outcome(task, "delivery " + task.getStatus().rerun(), DELIVERY_TIMEOUT, () -> {
            var folder = Files.createTempDirectory(Files.createDirectories(parts.scratch()), "patch");
            try {
                return new Delivery(task, parts).deliver(folder);
            } finally {
                try (var files = Files.list(folder)) {
                    for (var file : files.toList()) {
                        Files.delete(file);
                    }
                }
                Files.delete(folder);
            }
        });
    }

    /** Lets a running try end, because it may have reached the server, but begins no further one. Empty: there is no outcome, and none will come. */
    public Optional<Outcome> cancel(SwarmTask task) {
        var job = jobs.get(task.ledgerUid());
        if (job == null) {
            return Optional.empty();
        }
        job.cancelled.countDown();
        return job.over && job.outcome instanceof Outcome.UnderWay ? Optional.empty() : Optional.of(job.outcome);
    }

    public void forget(String ledgerUid) {
        Optional.ofNullable(jobs.remove(ledgerUid)).ifPresent(job -> job.cancelled.countDown());
    }

    /** Whether the pull request that an ended task has delivered, or was to continue, is open. Blocks, and throws a ForgeException. */
    public boolean isOpen(SwarmTask task) {
        var spec = task.getSpec();
        var number = Optional.ofNullable(task.getStatus().pullRequest())
                .map(PullRequestStatus::number)
                .or(() -> Optional.ofNullable(spec.pullRequest()).map(PullRequestSpec::number));
        var git = spec.inputs().isEmpty() ? null : spec.inputs().getFirst().git();
        return git != null && number.flatMap(found -> parts.access().open(task, git.url()).reviews().find(found))
                .filter(pull -> pull.state() == Forge.PullRequest.State.OPEN)
                .isPresent();
    }

    @Override
    public void close() {
        List.copyOf(jobs.keySet()).forEach(this::forget);
    }

    private Outcome outcome(SwarmTask task, String purpose, Duration timeout, Attempt attempt) {
        var job = jobs.get(task.ledgerUid());
        if (job == null || !job.purpose.equals(purpose)) {
            forget(task.ledgerUid());
            var started = new Job(purpose, task, timeout, attempt);
            jobs.put(task.ledgerUid(), started);
            parts.threads().newThread(started).start();
            return started.outcome;
        }
        return job.outcome;
    }

    private interface Attempt {
        Outcome run() throws IOException;
    }

    private final class Job implements Runnable {
        private final String purpose;
        private final String name;
        private final Semaphore host;
        private final Duration timeout;
        private final Attempt attempt;
        private final CountDownLatch cancelled = new CountDownLatch(1);
        private volatile Outcome outcome = new Outcome.UnderWay("");
        private volatile boolean over;

        Job(String purpose, SwarmTask task, Duration timeout, Attempt attempt) {
            this.purpose = purpose;
            this.timeout = timeout;
            this.attempt = attempt;
            name = task.getMetadata().getName();
            var origin = task.getSpec()
                    .inputs()
                    .stream()
                    .flatMap(input -> Stream.ofNullable(input.git()))
                    .map(git -> RepositoryUrl.originOf(git.url()))
                    .findFirst()
                    .orElse("");
            host = hosts.computeIfAbsent(origin, _ -> new Semaphore(CALLS_PER_HOST, true));
        }

        @Override
        public void run() {
            try {
                repeat();
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
            } catch (IOException e) {
                outcome = failed(String.valueOf(e.getMessage()));
            } catch (RuntimeException | LinkageError e) {
                LOG.atError().addKeyValue("task", name).setCause(e).log("a delivery ended by a defect");
                outcome = failed("a defect of the operator has ended it: " + e.getClass().getSimpleName());
            } finally {
                over = true;
                parts.changed().accept(name);
            }
        }

        private void repeat() throws IOException, InterruptedException {
            var waited = Duration.ZERO;
            while (true) {
                Duration asked;
                String problem;
                host.acquire();
                try {
                    if (cancelled.getCount() > 0) {
                        outcome = attempt.run();
                    }
                    return;
                } catch (ForgeException e) {
                    problem = String.valueOf(e.getMessage());
                    asked = e.retryAfter().orElse(null);
                } catch (SwarmException | KubernetesClientException e) {
                    problem = String.valueOf(e.getMessage());
                    asked = Duration.ZERO;
                } finally {
                    host.release();
                }
                if (asked == null || waited.compareTo(asked.isZero() ? timeout : RATE_LIMIT_TIMEOUT) >= 0) {
                    outcome = failed(problem);
                    return;
                }
                outcome = new Outcome.UnderWay(problem);
                parts.changed().accept(name);
                var pause = asked.isZero()
                        ? Duration.ofMillis(Math.clamp(waited.toMillis(), 500, MAX_BACKOFF.toMillis()))
                        : asked;
                waited = waited.plus(pause);
                var _ = cancelled.await(pause.toMillis() + ThreadLocalRandom.current().nextLong(250),
                        TimeUnit.MILLISECONDS);
            }
        }

        private static Outcome failed(String message) {
            return new Outcome.Stopped(ConditionCatalog.DELIVERY_FAILED, message);
        }
    }
}
