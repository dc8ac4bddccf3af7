package io.claudeflow.swarm.autoscaler.decision;

import io.claudeflow.swarm.kit.error.ErrorCode;
import io.claudeflow.swarm.kit.error.SwarmException;
import io.claudeflow.swarm.mesh.autoscaler.ScalingDecision;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The last 10,000 decisions. One is kept if its size, ready agents or limit differ from the previous one, or if a minute has passed. Any thread. */
public final class DecisionLog {
    private static final int KEPT = 10_000;

    private final Deque<Entry> entries = new ArrayDeque<>();
    private @Nullable Entry latest;

    public record Entry(Instant time, ScalingDecision decision) {}

    public synchronized void add(Instant time, ScalingDecision decision) {
        var last = entries.peekLast();
        latest = new Entry(time, decision);
        if (last == null || last.decision().desired() != decision.desired()
                || last.decision().ready() != decision.ready() || last.decision().limit() != decision.limit()
                || Duration.between(last.time(), time).toMinutes() != 0) {
            entries.add(latest);
        }
        if (entries.size() > KEPT) {
            entries.remove();
        }
    }

    public synchronized Optional<Entry> latest() {
        return Optional.ofNullable(latest);
    }

    /** The decisions from that time on and the latest one, the oldest first. */
    public synchronized List<Entry> since(Instant time) {
        return Stream.concat(entries.stream().filter(entry -> !entry.time().isBefore(time)), latest().stream())
                .distinct()
                .toList();
    }

    /** The decision that held at that time. Throws NotFound. */
    public synchronized Entry at(Instant time) {
        return Stream.concat(latest().stream(), entries.reversed().stream())
                .filter(entry -> !entry.time().isAfter(time))
                .findFirst()
                .orElseThrow(() -> entries.isEmpty()
                        ? new SwarmException(ErrorCode.UNAVAILABLE, "nothing has been decided yet; try again")
                        : new SwarmException(ErrorCode.NOT_FOUND,
                                "at: the oldest decision that this autoscaler knows was made at "
                                        + entries.element().time()));
    }
}
