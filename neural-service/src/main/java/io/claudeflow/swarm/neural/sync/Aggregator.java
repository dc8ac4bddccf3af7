package io.claudeflow.swarm.neural.sync;

import io.claudeflow.swarm.kit.error.ErrorCode;
import io.claudeflow.swarm.kit.error.SwarmException;
import io.claudeflow.swarm.neural.model.Comparison;
import io.claudeflow.swarm.neural.model.ModelRegistry;
import io.claudeflow.swarm.neural.model.ModelType;
import io.claudeflow.swarm.neural.model.ServedModel;
import io.claudeflow.swarm.neural.port.ModelStore;
import io.claudeflow.swarm.neural.replication.ReplicaCommand;
import io.claudeflow.swarm.neural.replication.ReplicaReply;
import io.claudeflow.swarm.neural.replication.Replicas;
import io.claudeflow.swarm.neural.training.Learner;
import io.claudeflow.swarm.neural.training.Statistics;
import io.claudeflow.swarm.neural.work.Deadline;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The primary's part in rounds: adds up the contributions, and lets the result serve if it is better. One thread at a time. */
public record Aggregator(Replicas replicas, ModelRegistry models, ModelStore store, Learner learner, RoundLog log,
        SyncMetrics metrics) {
    /** On the volume, so that a restart does not repeat a round. */
    static final ModelStore.Document<Learned> LEARNED = new ModelStore.Document<>("learned", Learned.class);
    private static final Duration STATUS = Duration.ofSeconds(5);

    /** The revisions of the samples that a model's last round has seen, by replica. */
    record Learned(Map<Integer, String> revisions) {}

    /** The models of which a replica has new samples, each with the revisions at all replicas that answer. */
    public Map<String, Map<Integer, String>> due() {
        var due = new TreeMap<String, Map<Integer, String>>();
        var statuses = replicas.askAll(new ReplicaCommand.ReadStatus(), ReplicaReply.Status.class, STATUS).await();
        IntStream.range(0, statuses.size())
                .filter(replica -> statuses.get(replica).succeeded())
                .forEach(replica -> statuses.get(replica)
                        .result()
                        .samples()
                        .forEach((model, revision) -> due.computeIfAbsent(model, _ -> new TreeMap<>())
                                .put(replica, revision)));
        due.entrySet()
                .removeIf(model -> store.read(model.getKey(), LEARNED)
                        .filter(learned -> learned.revisions().entrySet().containsAll(model.getValue().entrySet()))
                        .isPresent());
        // A round would end a person's trial of a version, or undo a rollback.
        due.keySet().removeIf(model -> !models.history(model).newestServes());
        return due;
    }

    /** Runs one round. A replica that was late or stale causes another one when it is back. */
    public void run(String model, Map<Integer, String> revisions) {
        long begin = System.nanoTime();
        var earlier = log.read();
        var attempt = new Attempt(earlier.isEmpty() ? 1 : earlier.getLast().number() + 1, models.serving(model),
                revisions.keySet());
        log.write(attempt.round(Round.State.OPEN));
        var state = Round.State.FAILED;
        try {
            state = attempt.learn();
            var seen = new TreeMap<>(revisions);
            seen.keySet()
                    .removeIf(replica -> attempt.refused.get(replica) == Round.Refusal.LATE
                            || attempt.refused.get(replica) == Round.Refusal.STALE);
            store.write(model, LEARNED, new Learned(seen));
            replicas.askAll(new ReplicaCommand.CatchUp(), ReplicaReply.Status.class, STATUS).await();
        } finally {
            var round = attempt.round(state);
            round.refused().values().forEach(metrics::refused);
            metrics.ended(round, System.nanoTime() - begin);
            log.write(round);
        }
    }

    private final class Attempt {
        private final long number;
        private final ServedModel serving;
        private final Set<Integer> contributors;
        private final Map<Integer, Round.Refusal> refused = new TreeMap<>();
        private @Nullable Comparison comparison;

        Attempt(long number, ServedModel serving, Set<Integer> contributors) {
            this.number = number;
            this.serving = serving;
            this.contributors = new TreeSet<>(contributors);
        }

        Round round(Round.State state) {
            var version = models.serving(serving.name()).version();
            return new Round(number, serving.name(), state, List.copyOf(contributors), new TreeMap<>(refused),
                    comparison, version.number(), version.digest());
        }

        Round.State learn() {
            var contributions = gather(new ReplicaCommand.Contribute(serving.name()), ReplicaReply.Contribution.class,
                    this::refusal);
            if (contributions.isEmpty()) {
                return Round.State.FAILED;
            }
            var file = learner.regression(
                    contributions.stream()
                            .map(ReplicaReply.Contribution::training)
                            .reduce(Statistics::plus)
                            .orElseThrow(),
                    contributions.stream()
                            .map(ReplicaReply.Contribution::validation)
                            .reduce(Statistics::plus)
                            .orElseThrow(),
                    serving.version().type() != ModelType.OPTIMIZATION);
            var result = gather(new ReplicaCommand.Compare(serving.name(), file), ReplicaReply.Compared.class,
                    this::refusal)
                    .stream()
                    .map(ReplicaReply.Compared::comparison)
                    .reduce(Comparison::plus)
                    .orElse(null);
            comparison = result;
            if (result == null || !result.better()) {
                return result == null ? Round.State.FAILED : Round.State.REJECTED;
            }
            models.promote(serving.name(), file, result);
            return Round.State.PROMOTED;
        }

        private <R extends ReplicaReply> List<R> gather(ReplicaCommand command, Class<R> type,
                Function<R, Optional<Round.Refusal>> check) {
            var answers = contributors.stream()
                    .collect(Collectors.toMap(replica -> replica,
                            replica -> replicas.ask(replica, command, type, Deadline.USUAL)));
            var accepted = new ArrayList<R>();
            answers.forEach((replica, answer) -> answer.map(check)
                    .otherwise(cause -> Optional.of(failure(cause)))
                    .await()
                    .ifPresentOrElse(why -> refused.put(replica, why), () -> accepted.add(answer.result())));
            contributors.removeAll(refused.keySet());
            return accepted;
        }

        private Optional<Round.Refusal> refusal(ReplicaReply.Contribution contribution) {
            var version = serving.version();
            if (!contribution.model().equals(serving.name())) {
                return Optional.of(Round.Refusal.FOREIGN);
            }
            if (!contribution.serving().equals(version.digest())) {
                return Optional.of(Round.Refusal.STALE);
            }
            boolean sound = Stream.of(contribution.training(), contribution.validation())
                    .allMatch(
                            sums -> sums.fit(version.signature().inputs().getFirst().width(),
                                    version.signature().outputs().getFirst().width()));
            return sound ? Optional.empty() : Optional.of(Round.Refusal.INVALID);
        }

        private Optional<Round.Refusal> refusal(ReplicaReply.Compared compared) {
            var errors = compared.comparison();
            if (errors.servingVersion() != serving.version().number()) {
                return Optional.of(Round.Refusal.STALE);
            }
            return Double.isFinite(errors.error() + errors.servingError())
                    ? Optional.empty()
                    : Optional.of(Round.Refusal.INVALID);
        }

        private static Round.Refusal failure(Throwable cause) {
            var code = cause instanceof SwarmException known ? known.code() : ErrorCode.UNAVAILABLE;
            if (code.equals(ErrorCode.FORBIDDEN)) {
                return Round.Refusal.FOREIGN;
            }
            return code.blame() == ErrorCode.Blame.USER ? Round.Refusal.INVALID : Round.Refusal.LATE;
        }
    }
}
