package io.claudeflow.swarm.hivemind.leader;

import io.claudeflow.swarm.hivemind.leader.connections.ConnectedAgents;
import io.claudeflow.swarm.hivemind.leader.decisions.DecisionService;
import io.claudeflow.swarm.hivemind.leader.dispatch.Dispatcher;
import io.claudeflow.swarm.hivemind.leader.dispatch.StepsByAgent;
import io.claudeflow.swarm.hivemind.leader.term.Admission;
import io.claudeflow.swarm.hivemind.ledger.LedgerView;
import io.claudeflow.swarm.hivemind.ledger.swarm.Drain;
import io.claudeflow.swarm.mesh.hivemind.HivemindReply;
import io.claudeflow.swarm.mesh.hivemind.SwarmState;
import java.util.List;
import java.util.Objects;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Publishes the state of the swarm: at once when members of the bus must act on a change, and else every second. */
final class StatePublisher {
    /** Shortest time between two publications; a change that comes sooner is published with the next tick. */
    private static final long QUIET_MILLIS = 20;
    /** A publication counts all agents, so the shortest interval grows by 1 ms per this number of agents. */
    private static final int AGENTS_PER_MILLI = 50;
    private static final long PUBLISH_MILLIS = 1_000;

    private final LeaderDependencies needs;
    private final LedgerView view;
    private final Admission admission;
    private final long term;
    private final ConnectedAgents sessions;
    private final StepsByAgent stepsByAgent;
    private final Dispatcher dispatch;
    private final DecisionService decisions;
    private @Nullable SwarmState published;
    private long publishedAt;

    StatePublisher(LeaderDependencies needs, LedgerView view, long term, ConnectedAgents sessions,
            StepsByAgent stepsByAgent, Dispatcher dispatch, DecisionService decisions, Admission admission) {
        this.needs = needs;
        this.view = view;
        this.admission = admission;
        this.term = term;
        this.sessions = sessions;
        this.stepsByAgent = stepsByAgent;
        this.dispatch = dispatch;
        this.decisions = decisions;
    }

    void publish() {
        var state = state();
        published = state;
        publishedAt = needs.millis().getAsLong();
        needs.publisher().accept(state);
        var declared = new TreeMap<String, Integer>();
        view.agents().forEach(agent -> declared.merge(agent.declaration().type(), 1, Integer::sum));
        needs.meters().observed(state, declared);
    }

    /** Whether to publish now; decisions and voters are compared only on a tick. */
    boolean due(boolean tick) {
        var before = published;
        long passed = needs.millis().getAsLong() - publishedAt;
        long quiet = Math.max(QUIET_MILLIS, view.agents().size() / AGENTS_PER_MILLI);
        return before == null || passed >= PUBLISH_MILLIS || passed >= quiet && outdated(before, tick);
    }

    private boolean outdated(SwarmState told, boolean tick) {
        return told.presence() != sessions.presence() || !Objects.equals(told.queen(), dispatch.queen())
                || told.drain() != drain(view.drain()) || told.credentials() != view.credentials()
                || tick && !told.decisions().equals(decisions.news())
                || tick && !told.voters().equals(needs.log().voters());
    }

    HivemindReply presence() {
        var byOtherRelease = sessions.agents()
                .stream()
                .collect(Collectors.partitioningBy(uid -> Objects.requireNonNull(sessions.of(uid)).otherRelease,
                        Collectors.toSet()));
        return new HivemindReply.Presence(state(), Objects.requireNonNull(byOtherRelease.get(false)),
                Objects.requireNonNull(byOtherRelease.get(true)));
    }

    private SwarmState state() {
        var byType = new TreeMap<String, Integer>();
        for (var uid : sessions.agents()) {
            var agent = view.agent(uid);
            if (agent != null) {
                byType.merge(agent.declaration().type(), 1, Integer::sum);
            }
        }
        var config = needs.config();
        // A log that has stopped has neither voters nor a group.
        var voters = needs.log().voters();
        return new SwarmState(config.clusterUid(), view.epoch(), term, config.ordinal(), voters,
                dispatch.queen(), sessions.presence(), byType, dispatch.waiting(), stepsByAgent.steps(),
                drain(view.drain()), decisions.news(), view.credentials(), view.seq(), dispatch.outcomes().avoided(),
                admission.capacity(), voters.isEmpty() ? List.of() : needs.log().group().unreachable());
    }

    private static SwarmState.Drain drain(@Nullable Drain drain) {
        if (drain == null) {
            return SwarmState.Drain.NONE;
        }
        return drain.drained() ? SwarmState.Drain.DRAINED : SwarmState.Drain.DRAINING;
    }
}
