package io.claudeflow.swarm.hivemind.membership;

import io.claudeflow.swarm.hivemind.ledger.swarm.Membership;
import io.claudeflow.swarm.hivemind.port.JoinGroupTransport.Answer;
import io.claudeflow.swarm.hivemind.port.JoinGroupTransport.Request;
import io.claudeflow.swarm.hivemind.port.RaftGroup;
import io.vertx.core.Future;
import java.util.HashMap;
import java.util.Map;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Changes the voters of the Raft group, on the leader, until they are as required. The required number is in the ledger, and joining
 * replicas repeat their requests, so a new leader can continue without any further state.
 * <ul>
 * <li>A joining replica cannot be reached: the step fails after three seconds without a change, and is tried again while the replica asks;
 * five seconds after its last request the replica is forgotten.
 * <li>The leader changes during a step: Raft completes or drops the change; the next leader starts from the present voters.
 * <li>The quorum is lost during a step: nothing is committed, and the leader steps down; once there is a quorum again, its leader
 * continues. Between 1 and 3 voters there are 2 for a moment, and both are needed then.
 * <li>3 to 1, 5 to 3 to 1: the highest ordinal is removed first, one at a time; leadership moves to a lower ordinal before.
 * <li>A removed voter comes back with its old volume: the others do not vote for it, and Raft tells it to shut down.
 * </ul>
 */
public final class MembershipReconciler {
    private static final Logger LOG = LoggerFactory.getLogger(MembershipReconciler.class);
    /** A replica that has not repeated its request for this long is forgotten, in milliseconds. */
    private static final long FORGOTTEN = 5_000;
    private static final long EVERY = 100;
    private static final long RETRY_DELAY_MILLIS = 500;

    private final RaftGroup group;
    private final Supplier<@Nullable Membership> wanted;
    private final Map<Integer, Asked> asked = new HashMap<>();
    private boolean acting;
    private boolean ended;
    private long next;

    private record Asked(RaftGroup.Peer peer, boolean open, long at) {}

    /** @param wanted reads the required membership from the ledger */
    public MembershipReconciler(RaftGroup group, Supplier<@Nullable Membership> wanted) {
        this.group = group;
        this.wanted = wanted;
    }

    /** Answers a replica that asks to join, and records its request. */
    public Answer join(Request request, long now) {
        var members = group.members();
        if (members == null) {
            return new Answer.Wait("the members of the group are being changed");
        }
        var voter = members.voters().stream().filter(peer -> peer.ordinal() == request.ordinal()).findFirst();
        if (voter.isPresent() && voter.get().id().equals(request.peerId())) {
            asked.remove(request.ordinal());
            return new Answer.Member();
        }
        var membership = wanted.get();
        if (membership == null && voter.isEmpty()) {
            return new Answer.Wait("nobody has said yet how many replicas there are to be");
        }
        if (membership != null && request.ordinal() >= membership.replicas()) {
            asked.remove(request.ordinal());
            return new Answer.Wait("replica " + request.ordinal() + " is not wanted: there are to be "
                    + membership.replicas() + " replicas");
        }
        var peer = new RaftGroup.Peer(request.peerId(), request.ordinal(), request.address());
        asked.put(request.ordinal(), new Asked(peer, request.open(), now));
        return voter.isPresent()
                ? new Answer.Wait("the replica's former volume, " + voter.get().id() + ", has to be taken out first")
                : new Answer.Open();
    }

    /** Takes the next step, unless one is in progress. */
    public void tick(long now) {
        if (ended || acting || now < next) {
            return;
        }
        next = now + EVERY;
        var members = group.members();
        if (members == null) {
            return;
        }
        asked.values().removeIf(one -> now - one.at > FORGOTTEN);
        var membership = wanted.get();
        var asking = asked.values()
                .stream()
                .map(Asked::peer)
                .collect(
                        Collectors.toMap(RaftGroup.Peer::ordinal, Function.identity()));
        var open = asked.values().stream().filter(Asked::open).map(Asked::peer).toList();
        switch (MembershipPlan.next(members, membership == null ? null : membership.replicas(), asking, open)) {
            case MembershipPlan.Step.Rest() -> {
                // Nothing to do now.
            }
            case MembershipPlan.Step.Change(var after) -> {
                LOG.atInfo().addKeyValue("from", members.voters()).addKeyValue("to", after).log("voters change");
                act(group.change(members, after), now);
            }
            case MembershipPlan.Step.HandOver(var to) -> {
                LOG.atInfo().addKeyValue("to", to).log("leadership is handed over");
                act(group.handOver(to), now);
            }
        }
    }

    private void act(Future<Void> step, long now) {
        acting = true;
        step.onComplete(done -> {
            acting = false;
            if (done.failed()) {
                next = now + RETRY_DELAY_MILLIS;
                LOG.atWarn().setCause(done.cause()).log("the members of the group could not be changed; trying again");
            }
        });
    }

    /** Stops, because the leader's term is over. */
    public void end() {
        ended = true;
    }
}
