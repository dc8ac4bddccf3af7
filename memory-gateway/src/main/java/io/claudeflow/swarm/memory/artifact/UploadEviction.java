package io.claudeflow.swarm.memory.artifact;

import static io.claudeflow.swarm.memory.artifact.ArtifactEntries.segment;

import io.claudeflow.swarm.memory.entry.Listed;
import io.claudeflow.swarm.memory.port.TaskDirectory;
import io.claudeflow.swarm.memory.store.Memory;
import io.claudeflow.swarm.memory.taskdata.FileKind;
import io.claudeflow.swarm.memory.taskdata.TaskEntries;
import io.claudeflow.swarm.mesh.artifact.StoredArchive;
import io.claudeflow.swarm.mesh.memory.SpareUploads;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Comparator;
import java.util.Iterator;
import java.util.List;
import java.util.Objects;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/** Deletes files for the sweep: artifacts with their task, and uploads when nobody needs them. Used on the memory's context. */
public final class UploadEviction implements FileKind {
    private final Artifacts artifacts;
    private final ArtifactEntries entries;
    private final Claims claims;
    private final TaskDirectory tasks;
    private final InstantSource clock;

    private record Candidate(SpareUploads.Upload upload, Instant touched, List<Listed> claims) {
        /** Uploads that no task names go first, then the inputs of the oldest jobs, and last the documents with rows to check. */
        static final Comparator<Candidate> ORDER = Comparator.comparing((Candidate one) -> one.upload.toCheck())
                .thenComparing(one -> Objects.requireNonNullElse(one.upload.ended(), Instant.MIN))
                .thenComparing(Candidate::touched);

        String name() {
            return upload.name();
        }
    }

    public UploadEviction(Artifacts artifacts, Memory memory, TaskDirectory tasks, InstantSource clock) {
        this.artifacts = artifacts;
        this.entries = new ArtifactEntries(memory);
        this.claims = new Claims(entries);
        this.tasks = tasks;
        this.clock = clock;
    }

    @Override
    public TaskEntries.Range index() {
        return new TaskEntries.Range(Artifacts.NAMESPACE, Artifacts.TASKS, ArtifactEntries.WRITER.account());
    }

    @Override
    public String taskUid(Listed task) {
        return segment(task, 1);
    }

    @Override
    public Future<Long> dropAbandoned() {
        return artifacts.dropAbandoned();
    }

    /** An upload that no task names stays until its claims have expired, because the next command may have the same files. */
    @Override
    public Future<Long> drop(List<Listed> deleted) {
        return TaskEntries.freeEach(deleted, task -> {
            var name = taskUid(task);
            if (!name.startsWith(StoredArchive.UPLOAD)) {
                return artifacts.delete(name);
            }
            return task.stored().entry().updated().plus(SpareUploads.CLAIM_LIFETIME).isAfter(clock.instant())
                    ? Future.succeededFuture(0L)
                    : delete(name, List.of());
        });
    }

    private Future<Long> delete(String name, List<Listed> knownClaims) {
        return claims.deleteUnlessClaimed(name, knownClaims, () -> artifacts.delete(name));
    }

    @Override
    public Future<Long> evictUploads(long bytes, boolean inFolder) {
        if (!inFolder && artifacts.hasFolder()) {
            // Uploads that are still in the memory are about to move to the folder.
            return Future.succeededFuture(0L);
        }
        Predicate<Listed> helps = inFolder ? Parts::inFolder : Parts::inMemory;
        return entries.list(Artifacts.TASKS + StoredArchive.UPLOAD)
                .compose(indexed -> indexed.isEmpty()
                        ? Future.succeededFuture(List.<Candidate>of())
                        : candidates(indexed))
                .compose(candidates -> Future.future(done -> evict(candidates.iterator(), helps, bytes, 0, done)));
    }

    /** Uses one promise, because a chain of thousands of futures would complete recursively. */
    private void evict(Iterator<Candidate> uploads, Predicate<Listed> helps, long wanted, long freed,
            Promise<Long> done) {
        if (freed >= wanted || !uploads.hasNext()) {
            done.complete(freed);
            return;
        }
        evict(uploads.next(), helps).onSuccess(more -> evict(uploads, helps, wanted, freed + more, done))
                .onFailure(done::fail);
    }

    /** The claims are read before the operator is asked, so a task that it does not know yet has a claim that is unmet or new. */
    private Future<List<Candidate>> candidates(List<Listed> indexed) {
        var byName = indexed.stream().collect(Collectors.toMap(this::taskUid, one -> one));
        return entries.list(Artifacts.UPLOADS + StoredArchive.UPLOAD)
                .onSuccess(incomplete -> incomplete.forEach(upload -> byName.remove(segment(upload, 1))))
                .compose(_ -> claims.all())
                .compose(claimed -> tasks.spareUploads(byName.keySet()).map(spare -> {
                    var now = clock.instant();
                    return spare.stream().<Candidate>mapMulti((upload, accept) -> {
                        var entry = Objects.requireNonNull(byName.get(upload.name()));
                        var own = claimed.getOrDefault(upload.name(), List.of());
                        if (Claims.areMet(own, upload.startsMillisAgo().stream().map(now::minusMillis).toList())) {
                            accept.accept(new Candidate(upload, entry.stored().entry().updated(), own));
                        }
                    }).sorted(Candidate.ORDER).toList();
                }));
    }

    /** Deletes an upload only if that frees room where it is needed. */
    private Future<Long> evict(Candidate upload, Predicate<Listed> helps) {
        return entries.list(Parts.PREFIX + upload.name() + "/").compose(parts -> {
            long bytes = parts.stream().filter(helps).mapToLong(Parts::length).sum();
            return bytes == 0
                    ? Future.succeededFuture(0L)
                    : delete(upload.name(), upload.claims()).map(freed -> Math.min(freed, bytes));
        });
    }
}
