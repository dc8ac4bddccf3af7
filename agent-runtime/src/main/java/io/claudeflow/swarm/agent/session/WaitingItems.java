package io.claudeflow.swarm.agent.session;

import io.claudeflow.swarm.kit.capacity.LruCache;
import io.claudeflow.swarm.mesh.agent.v1.Assign;
import io.claudeflow.swarm.mesh.agent.v1.Step;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.function.LongSupplier;
import java.util.function.ObjLongConsumer;

/**
 * The items that the agent got before it had a free slot. An item that does not begin within a moment is given back, so that it does not wait behind a slow
 * one while another agent is idle, and does not begin long after the last contact with the hive-mind. Pure; one thread.
 */
final class WaitingItems {
    static final long MAX_WAIT_MILLIS = 250;
    private static final int REMEMBERED = 1_024;

    private final LongSupplier millis;
    private final ObjLongConsumer<Step> report;
    private final SequencedMap<Step, Item> waiting = new LinkedHashMap<>();
    /** The last ticket with which each item was given back. The ledger may already have given the item to another agent, so that ticket is void. */
    private final LruCache<Step, Long> givenBack = new LruCache<>(REMEMBERED);

    private record Item(Assign assign, long since) {}

    /** @param report tells the hive-mind that the item with this ticket has not begun */
    WaitingItems(LongSupplier millis, ObjLongConsumer<Step> report) {
        this.millis = millis;
        this.report = report;
    }

    /** A leader that has missed the return of an item sends its ticket again, and gets the same answer. */
    void add(Assign assign) {
        var step = assign.getStep();
        long ticket = assign.getAhead().getTicket();
        if (givenBack.find(step).filter(known -> known == ticket).isPresent()) {
            report.accept(step, ticket);
        } else {
            waiting.put(step, new Item(assign, millis.getAsLong()));
        }
    }

    /** Removes the item that begins now, if there is a slot for it beside that many steps. */
    Optional<Assign> next(int busySlots) {
        expire();
        var first = waiting.firstEntry();
        return first != null && busySlots < first.getValue().assign().getAhead().getSlots()
                ? Optional.of(waiting.pollFirstEntry().getValue().assign())
                : Optional.empty();
    }

    /** Gives all items back if the first one has waited too long, because the others would wait still longer. */
    void expire() {
        var first = waiting.firstEntry();
        if (first != null && millis.getAsLong() - first.getValue().since() >= MAX_WAIT_MILLIS) {
            giveAllBack();
        }
    }

    void giveAllBack() {
        List.copyOf(waiting.values())
                .forEach(item -> giveBack(item.assign().getStep(), item.assign().getAhead().getTicket()));
    }

    /** Gives back an item that has not begun, even if its assignment has never arrived. */
    void giveBack(Step step, long ticket) {
        waiting.remove(step);
        givenBack.put(step, ticket);
        report.accept(step, ticket);
    }

    /** The ledger no longer has the item at this agent. */
    void drop(Step step) {
        waiting.remove(step);
    }

    int size() {
        return waiting.size();
    }
}
