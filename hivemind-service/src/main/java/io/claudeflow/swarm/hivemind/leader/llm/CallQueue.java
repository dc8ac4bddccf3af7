package io.claudeflow.swarm.hivemind.leader.llm;

import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;

/**
 * The calls that wait for one provider, by priority. Calls that spend the same budgets form a lane, and only the first call of a lane is examined. A lane
 * whose budget is reserved by calls in flight is parked until it is reviewed. So the work for one event does not grow with the number of waiting calls.
 */
final class CallQueue {
    /** The lanes by account, and by the share of the account's budget that their calls may use. */
    private final Map<String, Map<Double, NavigableSet<Ticket>>> lanes = new HashMap<>();
    /** The first call of each lane that is not parked. */
    private final NavigableSet<Ticket> ready = new TreeSet<>();
    private final Set<String> parkedAccounts = new HashSet<>();

    /** What is to happen to the first call of a lane. */
    enum Turn {
        /** The call has left the queue, because it has started, was refused or is held back. */
        LEFT,
        /** The lane waits for calls of its own account. */
        PARKED,
        /** The call waits for something that all calls of the provider wait for. */
        NEXT
    }

    /** Review the call's account afterwards. */
    void add(Ticket ticket) {
        var lane = lanes.computeIfAbsent(ticket.account(), _ -> new HashMap<>())
                .computeIfAbsent(ticket.share(), _ -> new TreeSet<>());
        boolean parked = !lane.isEmpty() && !ready.remove(lane.first());
        lane.add(ticket);
        if (!parked) {
            ready.add(lane.first());
        }
    }

    /** Does nothing if the call is not in the queue. */
    void remove(Ticket ticket) {
        var ofAccount = lanes.get(ticket.account());
        var lane = ofAccount == null ? null : ofAccount.get(ticket.share());
        if (ofAccount == null || lane == null || !lane.remove(ticket)) {
            return;
        }
        if (ready.remove(ticket) && !lane.isEmpty()) {
            ready.add(lane.first());
        }
        if (lane.isEmpty()) {
            ofAccount.remove(ticket.share());
            lanes.remove(ticket.account(), Map.of());
        }
    }

    /** The time since which the calls of that lane have been waiting, or the given time if that is earlier. */
    long earliest(String account, double share, long since) {
        var lane = lanes.getOrDefault(account, Map.of()).get(share);
        return lane == null ? since : Math.min(since, lane.first().since());
    }

    /** Offers the calls in their order, until one has to wait for what all wait for. */
    void offer(Function<Ticket, Turn> start) {
        while (!ready.isEmpty()) {
            var first = ready.first();
            if (apply(first, start) == Turn.NEXT) {
                return;
            }
        }
    }

    /** Examines the first calls of an account's lanes, whatever their places, and parks or resumes the lanes. */
    void review(String account, Function<Ticket, Turn> examine) {
        parkedAccounts.remove(account);
        for (var lane : List.copyOf(lanes.getOrDefault(account, Map.of()).values())) {
            var turn = Turn.LEFT;
            while (turn == Turn.LEFT && !lane.isEmpty()) {
                turn = apply(lane.first(), examine);
            }
        }
    }

    private Turn apply(Ticket first, Function<Ticket, Turn> decision) {
        var turn = decision.apply(first);
        switch (turn) {
            case LEFT -> remove(first);
            case NEXT -> ready.add(first);
            case PARKED -> {
                ready.remove(first);
                parkedAccounts.add(first.account());
            }
        }
        return turn;
    }

    /** The accounts that have waiting calls, or only those with a parked lane. */
    List<String> accounts(boolean all) {
        return List.copyOf(all ? lanes.keySet() : parkedAccounts);
    }

    boolean hasWaiting() {
        return !lanes.isEmpty();
    }
}
