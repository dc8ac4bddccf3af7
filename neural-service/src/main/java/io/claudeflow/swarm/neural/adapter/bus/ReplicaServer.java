package io.claudeflow.swarm.neural.adapter.bus;

import io.claudeflow.swarm.kit.app.WorkerPool;
import io.claudeflow.swarm.kit.bus.Bus;
import io.claudeflow.swarm.kit.error.ErrorCode;
import io.claudeflow.swarm.kit.error.SwarmException;
import io.claudeflow.swarm.neural.model.ModelRegistry;
import io.claudeflow.swarm.neural.model.StoredVersions;
import io.claudeflow.swarm.neural.port.ModelStore;
import io.claudeflow.swarm.neural.replication.Mirror;
import io.claudeflow.swarm.neural.replication.ReplicaCommand;
import io.claudeflow.swarm.neural.replication.ReplicaReply;
import io.claudeflow.swarm.neural.sync.Participant;
import io.claudeflow.swarm.neural.work.Deadline;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Answers the other replicas and, on a secondary, follows the primary. */
public final class ReplicaServer {
    private static final Logger LOG = LoggerFactory.getLogger(ReplicaServer.class);
    private static final int CHUNK = 256 << 10;

    private final ModelRegistry models;
    private final StoredVersions versions;
    private final ModelStore store;
    private final Participant participant;
    private final @Nullable Mirror mirror;
    private final WorkerPool workers;
    private final AtomicInteger copies = new AtomicInteger();
    private final Promise<Void> copied = Promise.promise();

    /** @param mirror null: this is the primary */
    public ReplicaServer(StoredVersions versions, ModelStore store, Participant participant, @Nullable Mirror mirror,
            WorkerPool workers) {
        this.models = participant.models();
        this.versions = versions;
        this.store = store;
        this.participant = participant;
        this.mirror = mirror;
        this.workers = workers;
    }

    public Future<Bus.Registration> start(BusReplicas replicas, int ordinal,
            Function<ReplicaCommand.Forward, Future<ReplicaReply>> http) {
        return replicas.serve(ordinal, command -> switch (command) {
            case ReplicaCommand.Declare(var wanted) -> {
                var states = models.declare(wanted);
                var _ = replicas.askAll(new ReplicaCommand.CatchUp(), ReplicaReply.Status.class, Deadline.USUAL);
                yield Future.succeededFuture(new ReplicaReply.Declared(states));
            }
            case ReplicaCommand.ReadCatalog() ->
                Future.succeededFuture(new ReplicaReply.Catalog(models.declarations(), Map.copyOf(versions.all())));
            case ReplicaCommand.Import(var model) ->
                models.serve(models.find(model, null), null).compose(_ -> status());
            case ReplicaCommand.ReadFile(var model, var digest, long offset) ->
                workers.submit(() -> chunk(model, digest, offset));
            case ReplicaCommand.Forward request -> http.apply(request);
            case ReplicaCommand.CatchUp() -> catchUp().compose(_ -> status());
            case ReplicaCommand.ReadStatus() -> status();
            case ReplicaCommand.Contribute(var model) -> workers.submit(() -> participant.contribute(model));
            case ReplicaCommand.Compare(var model, var file) ->
                workers.submit(() -> new ReplicaReply.Compared(participant.compare(model, file)));
        });
    }

    /** Completes when it first has all the primary's models. */
    public Future<Void> caughtUp() {
        return mirror == null ? Future.succeededFuture() : copied.future();
    }

    private Future<Void> catchUp() {
        var from = mirror;
        return from == null ? Future.succeededFuture() : workers.run(() -> {
            // Rights change at once, however long the files take.
            models.follow(from.catalog().declared());
            try {
                // If one copy is running and another is queued, the queued one will see this change too.
                if (copies.incrementAndGet() <= 2) {
                    from.copy();
                    copied.tryComplete();
                }
            } finally {
                copies.decrementAndGet();
            }
        })
                .onFailure(cause -> LOG.atWarn()
                        .addKeyValue("cause", cause.getMessage())
                        .log("the primary's models were not copied"));
    }

    private Future<ReplicaReply> status() {
        return workers.submit(() -> new ReplicaReply.Status(versions.digest(), participant.samples().revisions()));
    }

    private ReplicaReply chunk(String model, String digest, long offset) {
        if (!models.history(model).digests().contains(digest)) {
            throw new SwarmException(ErrorCode.NOT_FOUND, "model " + model + " has no such file any more");
        }
        return new ReplicaReply.Chunk(store.content(model, digest, offset, CHUNK));
    }
}
