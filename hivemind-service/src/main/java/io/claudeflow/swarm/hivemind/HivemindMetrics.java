package io.claudeflow.swarm.hivemind;

import io.claudeflow.swarm.hivemind.adapter.http.RequestMetrics;
import io.claudeflow.swarm.hivemind.leader.term.LeaderMetrics;
import io.claudeflow.swarm.hivemind.ledger.task.Task;
import io.claudeflow.swarm.hivemind.ledger.task.TaskTotals;
import io.claudeflow.swarm.kit.capacity.ByteUsage;
import io.claudeflow.swarm.kit.metrics.Distribution;
import io.claudeflow.swarm.kit.metrics.Family;
import io.claudeflow.swarm.kit.metrics.Metrics;
import io.claudeflow.swarm.kit.tls.Certificates;
import io.claudeflow.swarm.mesh.hivemind.SwarmState;
import io.claudeflow.swarm.mesh.hivemind.TaskOrigin;
import io.claudeflow.swarm.voting.Decision;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.InstantSource;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.IntSupplier;
import java.util.function.ToDoubleFunction;
import java.util.function.ToLongFunction;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** All metrics of a replica. Only the leader reports those of the swarm. */
final class HivemindMetrics implements LeaderMetrics, RequestMetrics {
    private static final Family COMPLETED = Family.counter("swarm_tasks_completed_total", "tasks",
            "Tasks that succeeded.");
    private static final Family FAILURES_TOTAL = Family.counter("swarm_task_failures_total", "tasks",
            "Tasks that failed.");
    private static final Family FAILURES = Family.counter("swarm_task_failures", "tasks",
            "Tasks that failed, by name. A new name is 0 for its first minute, so that `rate` sees its first failure.",
            "task");
    private static final Family ENDED = Family.counter("swarm_tasks_ended_total", "tasks",
            "Tasks that ended while this replica led. The cause of a failure is `script` or `swarm`.", "outcome",
            "reason", "cause");
    private static final Family SUBSCRIBERS = Family.gauge("swarm_hivemind_subscribers", "subscribers",
            "Subscriptions to events at this replica, over HTTP and on the bus.");
    private static final Family EXPIRY = Family.gauge("swarm_certificate_expiry_timestamp_seconds", "seconds",
            "When the certificate of the swarm's services expires, in Unix time. Absent without TLS.");
    private static final Family LIFETIME = Family.gauge("swarm_certificate_lifetime_seconds", "seconds",
            "The whole lifetime of that certificate.");
    private static final Family DURATION = Family.histogram("swarm_task_duration_seconds", "seconds",
            "From the beginning of a task's first attempt to its end.", TaskTotals.BOUNDS);
    private static final Family MEAN_DURATION = Family.gauge("avg_task_duration", "seconds",
            "The mean of swarm_task_duration_seconds since the swarm began.");
    private static final Family QUEUE_DEPTH = Family.gauge("task_queue_depth", "steps",
            "Steps that wait for an agent.");
    private static final Family PENDING = Family.gauge("pending_tasks", "tasks",
            "Tasks that have not ended and of which nothing runs.");
    private static final Family AGENTS = Family.gauge("swarm_agents_total", "agents",
            "Agents that the operator has declared, by whether they are connected.", "type", "status");
    private static final Family QUEUED = Family.gauge("swarm_hivemind_queued_steps", "steps",
            "Steps that wait for an agent.");
    private static final Family RUNNING = Family.gauge("swarm_hivemind_held_steps", "steps",
            "Steps that an agent holds.");
    private static final Family TERM = Family.gauge("swarm_hivemind_leader_term", "1",
            "The term of the leader, on the leader.");
    private static final Family SUBMITTED = Family.counter("swarm_tasks_submitted_total", "tasks",
            "Tasks that came into the ledger, by where they came from.", "origin");
    private static final Family CLIENTS = Family.gauge("swarm_hivemind_clients", "clients",
            "Clients connected to the leader's task API.");
    private static final Family REQUESTS = Family.counter("swarm_hivemind_requests_total", "requests",
            "Requests over HTTP that this replica has answered, also those it passed on to the leader.", "route",
            "status");
    private static final Family REQUEST = Family.histogram("swarm_hivemind_request_seconds", "seconds",
            "From a request's arrival over HTTP to its answer, waiting for a task's end included.", Family.DURATIONS,
            "route");
    private static final Family TASKS = Family.gauge("swarm_hivemind_tasks", "tasks",
            "Tasks that the ledger holds, finished ones included.");
    private static final Family VOTERS = Family.gauge("swarm_hivemind_voters", "replicas",
            "Replicas that vote, on the leader.");
    private static final Family COMMIT = Family.histogram("swarm_hivemind_commit_seconds", "seconds",
            "From a command's submission to its application on the leader.", Family.DURATIONS);

    private static final Family MESSAGES = Family.counter("swarm_hivemind_messages_total", "messages",
            "Messages between agents, by what became of them: taken or refused. One to all counts once.", "result");
    private static final Family DECISIONS = Family.counter("swarm_consensus_decisions_total", "decisions",
            "Decisions that were made, whoever led.", "mode", "outcome");
    private static final Family BALLOTS = Family.counter("swarm_consensus_ballots_total", "ballots",
            "Ballots that this replica took as the leader: Counted, or why not.", "result");
    private static final Family DECIDING = Family.histogram("swarm_consensus_duration_seconds", "seconds",
            "From a decision's opening to its outcome.", Family.DURATIONS);
    private static final Family TURNOUT = Family.histogram("swarm_consensus_turnout_ratio", "1",
            "Share of the electorate's weight that voted, of each decision.", List.of(0.25, 0.5, 0.75, 0.9, 1.0));
    private static final Family UNDECIDED = Family.gauge("swarm_consensus_open", "decisions",
            "Decisions that are not made yet.");
    private static final Family USED = Family.gauge("swarm_capacity_used_bytes", "bytes",
            "What is in use of the leader's `ledger` and `volume`, and of the `heap` of a local swarm.", "resource");
    private static final Family LIMIT = Family.gauge("swarm_capacity_limit_bytes", "bytes",
            "The usage at which new work is refused.", "resource");

    static final List<Family> FAMILIES = List.of(COMPLETED, FAILURES_TOTAL, FAILURES, ENDED, DURATION, AGENTS, QUEUED,
            RUNNING,
            TERM, SUBMITTED, CLIENTS, REQUESTS, REQUEST, TASKS, VOTERS, COMMIT, MEAN_DURATION, QUEUE_DEPTH, PENDING,
            MESSAGES,
            DECISIONS, BALLOTS, DECIDING, TURNOUT, UNDECIDED, SUBSCRIBERS, EXPIRY, LIFETIME, USED, LIMIT);

    private final Metrics metrics = new Metrics(FAMILIES);
    private volatile @Nullable Observed last;
    private volatile int clients;
    private volatile int tasks;
    private volatile int pending;
    private volatile TaskTotals totals = TaskTotals.NONE;
    private volatile int undecided;
    private volatile Map<String, Long> decided = Map.of();
    private final EndedTaskMetrics ended = new EndedTaskMetrics(InstantSource.system());

    private record Observed(SwarmState state, Map<String, Integer> declared) {}

    HivemindMetrics(Certificates certificates) {
        metrics.read(AGENTS, this::agents);
        metrics.read(USED, () -> capacity(ByteUsage::used));
        metrics.read(LIMIT, () -> capacity(ByteUsage::limit));
        metrics.read(QUEUED, () -> one(state -> state.queued()));
        metrics.read(RUNNING, () -> one(state -> state.running()));
        metrics.read(VOTERS, () -> one(state -> state.voters().size()));
        metrics.read(TERM, () -> one(state -> state.term()));
        metrics.read(CLIENTS, () -> one(_ -> clients));
        metrics.read(TASKS, () -> one(_ -> tasks));
        metrics.read(PENDING, () -> one(_ -> pending));
        metrics.read(UNDECIDED, () -> one(_ -> undecided));
        metrics.read(DECISIONS, this::outcomes);
        metrics.read(QUEUE_DEPTH, () -> one(state -> state.queued()));
        metrics.read(COMPLETED, () -> one(_ -> totals.completed()));
        metrics.read(FAILURES_TOTAL, () -> one(_ -> totals.failed()));
        metrics.read(FAILURES, () -> last == null ? Map.of() : ended.failuresByName(totals.failed()));
        metrics.read(ENDED, ended::byOutcome);
        metrics.read(EXPIRY, () -> of(certificates, own -> own.getNotAfter().getTime()));
        metrics.read(LIFETIME,
                () -> of(certificates, own -> own.getNotAfter().getTime() - own.getNotBefore().getTime()));
        metrics.read(DURATION, this::durations);
        metrics.read(MEAN_DURATION, this::mean);
    }

    void subscribers(IntSupplier count) {
        metrics.read(SUBSCRIBERS, () -> Map.of(List.of(), (double) count.getAsInt()));
    }

    Metrics metrics() {
        return metrics;
    }

    @Override
    public void ended(Task task) {
        var outcome = task.outcome();
        if (outcome != null) {
            ended.ended(task.about().name(), outcome.phase(), outcome.reason());
        }
    }

    @Override
    public void totals(TaskTotals counted) {
        totals = counted;
    }

    @Override
    public void submitted(TaskOrigin origin) {
        metrics.add(SUBMITTED, 1, switch (origin) {
            case KUBERNETES -> "kubernetes";
            case CLIENT -> "client";
        });
    }

    @Override
    public void message(String result) {
        metrics.add(MESSAGES, 1, result);
    }

    @Override
    public void ballot(String result) {
        metrics.add(BALLOTS, 1, result);
    }

    @Override
    public void decided(Decision decision) {
        var outcome = decision.outcome();
        if (outcome != null) {
            metrics.observe(DECIDING, Duration.between(decision.about().openedAt(), outcome.at()).toMillis() / 1e3);
            metrics.observe(TURNOUT, decision.tally().turnout().doubleValue());
        }
    }

    @Override
    public void decisions(int open, Map<String, Long> closed) {
        undecided = open;
        decided = closed;
    }

    @Override
    public void committed(long nanos) {
        metrics.observe(COMMIT, nanos / 1e9);
    }

    @Override
    public void observed(@Nullable SwarmState state, Map<String, Integer> declaredByType) {
        last = state == null ? null : new Observed(state, Map.copyOf(declaredByType));
    }

    @Override
    public void observed(int connected, int held, int waiting) {
        clients = connected;
        tasks = held;
        pending = waiting;
    }

    private static Map<List<String>, Double> of(Certificates certificates, ToLongFunction<X509Certificate> millis) {
        return certificates.current()
                .map(own -> Map.of(List.<String>of(), millis.applyAsLong(own) / 1e3))
                .orElse(Map.of());
    }

    private @Nullable Distribution durations() {
        var now = totals;
        return last == null ? null : new Distribution(now.runs(), now.runMillis() / 1_000.0);
    }

    private Map<List<String>, Double> mean() {
        var now = totals;
        return one(_ -> now.ran() == 0 ? 0 : now.runMillis() / 1_000.0 / now.ran());
    }

    @Override
    public void answered(String route, int status, long nanos) {
        metrics.add(REQUESTS, 1, route, String.valueOf(status));
        metrics.observe(REQUEST, nanos / 1e9, route);
    }

    private Map<List<String>, Double> one(ToDoubleFunction<SwarmState> value) {
        var now = last;
        return now == null ? Map.of() : Map.of(List.of(), value.applyAsDouble(now.state()));
    }

    private Map<List<String>, Double> outcomes() {
        var values = new HashMap<List<String>, Double>();
        if (last != null) {
            decided.forEach((kind, count) -> values.put(List.of(kind.split("/", 2)), (double) count));
        }
        return values;
    }

    private Map<List<String>, Double> agents() {
        var now = last;
        var values = new HashMap<List<String>, Double>();
        if (now != null) {
            now.declared().forEach((type, declared) -> {
                int connected = now.state().connectedByType().getOrDefault(type, 0);
                values.put(List.of(type, "connected"), (double) connected);
                values.put(List.of(type, "disconnected"), (double) Math.max(0, declared - connected));
            });
        }
        return values;
    }

    private Map<List<String>, Double> capacity(ToDoubleFunction<ByteUsage> value) {
        var now = last;
        return now == null
                ? Map.of()
                : now.state()
                        .capacity()
                        .stream()
                        .collect(Collectors.toMap(one -> List.of(one.resource()),
                                one -> value.applyAsDouble(one.usage())));
    }
}
