package io.claudeflow.swarm.memory.artifact;

import static io.claudeflow.swarm.kit.error.SwarmException.hasCode;
import static io.claudeflow.swarm.memory.artifact.ArtifactEntries.id;
import static io.claudeflow.swarm.memory.artifact.ArtifactEntries.segment;
import static io.claudeflow.swarm.memory.artifact.ArtifactEntries.type;

import io.claudeflow.swarm.kit.error.ErrorCode;
import io.claudeflow.swarm.kit.error.SwarmException;
import io.claudeflow.swarm.memory.entry.Listed;
import io.claudeflow.swarm.memory.entry.MemoryCodes;
import io.claudeflow.swarm.memory.store.Batches;
import io.claudeflow.swarm.mesh.memory.SpareUploads;
import io.vertx.core.Future;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/**
 * Protects an upload between a command's question for it and the task that names it. Both kinds of entries are empty, and expire:
 * <ul>
 * <li>{@code claims/UPLOAD/HOLDER} is a claim. With the type {@value #WAITING} it holds the upload until a task has begun with it.
 * <li>{@code deletions/UPLOAD/ID} says that a gateway is deleting the upload.
 * </ul>
 * A command writes its claim and then looks for a deletion. A gateway writes its deletion and then looks for new claims. So at least one of them
 * sees the other, whichever gateways they use.
 */
record Claims(ArtifactEntries entries) {
    private static final String CLAIMS = "claims/";
    private static final String DELETIONS = "deletions/";
    private static final String WAITING = "waiting";
    /** It matters only if the gateway stops during the deletion. */
    private static final Duration DELETION_LIFETIME = Duration.ofMinutes(1);

    /**
     * Fails with Unavailable while the upload is being deleted.
     *
     * @param waits false: the task exists already, so the claim only stops a deletion that was decided before
     */
    Future<Void> add(String upload, String holder, boolean waits) {
        return entries.mark(CLAIMS + upload + "/" + holder, waits ? WAITING : "", SpareUploads.CLAIM_LIFETIME)
                .compose(_ -> entries.list(DELETIONS + upload + "/"))
                .compose(deletions -> deletions.isEmpty()
                        ? Future.succeededFuture()
                        : Future.failedFuture(new SwarmException(ErrorCode.UNAVAILABLE,
                                "the upload " + upload + " is being deleted to make room; ask again")));
    }

    /** The holder will create no task. */
    Future<?> release(String holder) {
        return entries.list(CLAIMS)
                .compose(all -> Batches.run(all.stream().filter(claim -> segment(claim, 2).equals(holder)).toList(),
                        claim -> entries.mark(claim.id().key(), "", SpareUploads.CLAIM_LIFETIME)));
    }

    /** By the names of their uploads. */
    Future<Map<String, List<Listed>>> all() {
        return entries.list(CLAIMS).map(all -> all.stream().collect(Collectors.groupingBy(claim -> segment(claim, 1))));
    }

    /** Whether each waiting claim of an upload has a task of its own, which has begun after it. */
    static boolean areMet(List<Listed> claims, List<Instant> starts) {
        var latest = new ArrayDeque<>(starts.stream().sorted(Comparator.reverseOrder()).toList());
        return claims.stream()
                .filter(claim -> type(claim.stored()).equals(WAITING))
                .map(claim -> claim.stored().entry().updated())
                .sorted(Comparator.reverseOrder())
                .allMatch(claimed -> !latest.isEmpty() && !latest.removeFirst().isBefore(claimed));
    }

    /** Runs the deletion unless the upload has other claims by now than those that were read before the decision. */
    Future<Long> deleteUnlessClaimed(String upload, List<Listed> known, Supplier<Future<Long>> deletion) {
        var key = DELETIONS + upload + "/" + UUID.randomUUID();
        return entries.mark(key, "", DELETION_LIFETIME)
                // A memory that takes no entry at all takes no claim either.
                .recover(cause -> hasCode(cause, MemoryCodes.FULL)
                        ? Future.succeededFuture()
                        : Future.failedFuture(cause))
                .compose(_ -> entries.list(CLAIMS + upload + "/"))
                .compose(
                        now -> versions(known).containsAll(versions(now)) ? deletion.get() : Future.succeededFuture(0L))
                .eventually(() -> entries.delete(id(key)));
    }

    private static Set<String> versions(List<Listed> claims) {
        return claims.stream().map(claim -> claim.id() + "@" + claim.stored().version()).collect(Collectors.toSet());
    }
}
