package io.claudeflow.swarm.memory.knowledge;

import io.claudeflow.swarm.kit.error.SwarmException;
import io.claudeflow.swarm.memory.entry.Change;
import io.claudeflow.swarm.memory.entry.Condition;
import io.claudeflow.swarm.memory.entry.EntryId;
import io.claudeflow.swarm.memory.entry.Filter;
import io.claudeflow.swarm.memory.entry.Listed;
import io.claudeflow.swarm.memory.entry.MemoryCodes;
import io.claudeflow.swarm.memory.store.Batches;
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
    private static final int MAX_FINDINGS = 9_000;
    /** So many of the newest findings that expire are kept, however many are permanent. */
    private static final int MIN_EXPIRING = 500;
    /** Findings between two counts. Five gateways together still stay below the 10,000 entries of a search. */
    private static final int EVERY = 100;
    private static final int PAGE = 1_000;
    private static final Filter ALL = new Filter("", Optional.empty(), Optional.empty(), Optional.empty());

    private final Memory memory;
    private final FindingCodec codec;
    private boolean upgraded;
    private Future<Void> counted = Future.succeededFuture();
    private int added;

    Capacity(Memory memory, FindingCodec codec) {
        this.codec = codec;
        this.memory = memory;
    }

    /** Call it for each new finding. Fails with Exhausted if too many are confirmed. */
    Future<Void> require() {
        if (counted.failed() || added++ % EVERY == 0) {
            counted = counted
                    .transform(_ -> upgraded ? Future.succeededFuture() : upgrade())
                    .compose(_ -> list(memory, ALL))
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

    /** Earlier releases have made automatically confirmed findings permanent. This gives them the lifetime of a claim. */
    private Future<Void> upgrade() {
        return list(memory, ALL)
                .map(all -> all.stream()
                        .filter(listed -> listed.stored().entry().expires() == null)
                        .map(Listed::id)
                        .toList())
                .compose(permanent -> Batches.run(permanent, this::expireIfAutomatic))
                .onSuccess(_ -> upgraded = true)
                .mapEmpty();
    }

    private Future<Void> expireIfAutomatic(EntryId id) {
        return memory.find(Findings.KEEPER, id).<Void>compose(found -> {
            var value = found.map(stored -> stored.entry().value());
            if (value.map(codec::read).filter(Finding::confirmedAutomatically).isEmpty()) {
                return Future.succeededFuture();
            }
            var expiring = new Change(_ -> value.orElseThrow(), null, Findings.KEPT, null, null, null, null, null);
            return memory.write(Findings.KEEPER, id, expiring, Condition.version(found.orElseThrow().version()))
                    .mapEmpty();
        })
                .recover(cause -> cause instanceof SwarmException known
                        && Set.of(MemoryCodes.PRECONDITION_FAILED, MemoryCodes.UNREADABLE).contains(known.code())
                                ? Future.succeededFuture()
                                : Future.failedFuture(cause));
    }

    private Future<Void> trim(List<Listed> all) {
        var expiring = all.stream()
                .filter(listed -> listed.stored().entry().expires() != null)
                .sorted(Comparator.comparing(listed -> listed.stored().entry().created()))
                .toList();
        var surplus = expiring.subList(0, Math.max(0, Math.min(all.size() - WANTED, expiring.size() - MIN_EXPIRING)));
        if (all.size() - expiring.size() >= MAX_FINDINGS) {
            throw new SwarmException(MemoryCodes.FULL,
                    "there are " + MAX_FINDINGS + " confirmed findings; retract some of them");
        }
        // One that was reviewed meanwhile has another version, and stays.
        return Future.join(surplus.stream()
                .map(listed -> memory.delete(Findings.KEEPER, listed.id(),
                        Condition.version(listed.stored().version())))
                .toList()).otherwiseEmpty().mapEmpty();
    }
}
