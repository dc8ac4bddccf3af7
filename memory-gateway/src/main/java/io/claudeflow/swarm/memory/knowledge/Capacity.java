package io.claudeflow.swarm.memory.knowledge;

import io.claudeflow.swarm.kit.error.SwarmException;
import io.claudeflow.swarm.memory.entry.Condition;
import io.claudeflow.swarm.memory.entry.Filter;
import io.claudeflow.swarm.memory.entry.Listed;
import io.claudeflow.swarm.memory.entry.MemoryCodes;
import io.claudeflow.swarm.memory.store.Memory;
import io.vertx.core.Future;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Keeps the number of findings below what a search can take, by deleting the oldest of those that would expire anyway. */
final class Capacity {
    private static final int WANTED = 8_000;
    private static final int MOST = 9_000;
    /** Findings between two counts. Ten gateways together still stay below the 10,000 entries of a search. */
    private static final int EVERY = 100;
    private static final int PAGE = 1_000;

    private final Memory memory;
    private Future<Void> counted = Future.succeededFuture();
    private int added;

    Capacity(Memory memory) {
        this.memory = memory;
    }

    /** Call it for each new finding. Fails with Exhausted if too many are confirmed. */
    Future<Void> require() {
        if (counted.failed() || added++ % EVERY == 0) {
            counted = counted
                    .transform(_ -> list(memory, new Filter("", Optional.empty(), Optional.empty(), Optional.empty())))
                    .compose(this::trim);
        }
        return counted;
    }

    /** All entries of findings that match, without their values. */
    static Future<List<Listed>> list(Memory memory, Filter filter) {
        return list(memory, filter, "", new ArrayList<>());
    }

    private static Future<List<Listed>> list(Memory memory, Filter filter, String after, List<Listed> all) {
        return memory.list(Findings.KEEPER, Findings.NAMESPACE, filter, after, PAGE).compose(page -> {
            all.addAll(page.entries());
            return page.next() == null ? Future.succeededFuture(all) : list(memory, filter, page.next(), all);
        });
    }

    private Future<Void> trim(List<Listed> all) {
        var surplus = all.stream()
                .filter(listed -> listed.stored().entry().expires() != null)
                .sorted(Comparator.comparing(listed -> listed.stored().entry().created()))
                .limit(Math.max(0, all.size() - WANTED))
                .toList();
        if (all.size() - surplus.size() >= MOST) {
            throw new SwarmException(MemoryCodes.FULL,
                    "there are " + MOST + " confirmed findings; retract some of them");
        }
        // One that was reviewed meanwhile has another version, and stays.
        return Future.join(surplus.stream()
                .map(listed -> memory.delete(Findings.KEEPER, listed.id(), new Condition(
                        new Condition.Versions(false, Set.of(String.valueOf(listed.stored().version()))), null)))
                .toList()).otherwiseEmpty().mapEmpty();
    }
}
