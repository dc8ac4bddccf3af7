package io.claudeflow.swarm.hivemind.leader.decisions;

import io.claudeflow.swarm.hivemind.ledger.swarm.Decisions;
import io.claudeflow.swarm.mesh.hivemind.DecisionNews;
import io.claudeflow.swarm.voting.Decision;
import io.claudeflow.swarm.voting.Decision.State;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The latest events of decisions, for people: at most {@value #MAX_EVENTS}, which is as many as one bus message carries. A decision about a task
 * is reported in the task's own transitions; only its approaching deadline is reported here.
 */
final class DecisionJournal {
    private static final int MAX_EVENTS = 16;
    /** The deadline is near in the last tenth of a round's time. */
    private static final int NEARLY = 10;
    private static final long LOOK_MILLIS = 1_000;

    private final ArrayDeque<DecisionNews> last = new ArrayDeque<>();
    /** The round of each decision whose approaching deadline was reported. */
    private final Map<String, Integer> near = new HashMap<>();
    private long looked;

    /** Reports the latest decisions again, because the previous leader may not have. */
    void begin(Collection<Decision> decisions) {
        decisions.stream()
                .sorted(Comparator.comparingLong(Decision::seq).reversed())
                .limit(MAX_EVENTS)
                .sorted(Comparator.comparingLong(Decision::seq))
                .forEach(decision -> changed(null, decision));
    }

    /** @param before null: it is new */
    void changed(@Nullable Decision before, Decision now) {
        var outcome = now.state() == State.CLOSED ? now.outcome() : null;
        if (outcome != null) {
            near.remove(now.id());
        }
        if (!now.about().task().isEmpty()) {
            return;
        }
        if (before == null) {
            note(now, 1, "Opened", Decisions.state(now).message(), now.about().openedAt());
        }
        if (outcome != null && (before == null || before.state() != State.CLOSED)) {
            note(now, now.round().number(), Decisions.news(outcome.kind()), Decisions.state(now).message(),
                    outcome.at());
        }
    }

    /** @param time logged milliseconds */
    void tick(long now, long time, Instant wall, Collection<Decision> decisions) {
        if (now - looked < LOOK_MILLIS) {
            return;
        }
        looked = now;
        for (var decision : decisions) {
            long deadline = decision.round().deadline();
            int round = decision.round().number();
            if (decision.state() == State.OPEN && deadline != Long.MAX_VALUE
                    && deadline - time <= decision.rules().deadline().toMillis() / NEARLY
                    && !Integer.valueOf(round).equals(near.put(decision.id(), round))) {
                note(decision, round, "DeadlineNear", Decisions.state(decision).message(), wall);
            }
        }
    }

    private void note(Decision decision, int round, String kind, String message, Instant at) {
        var text = decision.question().text();
        last.addLast(new DecisionNews(decision.id(), round, kind,
                "'" + (text.length() > 200 ? text.substring(0, 200) + "..." : text) + "': " + message, at));
        if (last.size() > MAX_EVENTS) {
            last.removeFirst();
        }
    }

    List<DecisionNews> last() {
        return List.copyOf(last);
    }
}
