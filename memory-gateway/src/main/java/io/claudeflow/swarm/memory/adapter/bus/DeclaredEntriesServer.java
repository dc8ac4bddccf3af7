package io.claudeflow.swarm.memory.adapter.bus;

import io.claudeflow.swarm.kit.bus.Bus;
import io.claudeflow.swarm.kit.error.ErrorCode;
import io.claudeflow.swarm.kit.error.SwarmException;
import io.claudeflow.swarm.memory.adapter.http.ContentType;
import io.claudeflow.swarm.memory.artifact.Artifacts;
import io.claudeflow.swarm.memory.entry.Entry;
import io.claudeflow.swarm.memory.entry.EntryId;
import io.claudeflow.swarm.memory.entry.Labels;
import io.claudeflow.swarm.memory.entry.Value;
import io.claudeflow.swarm.memory.knowledge.Findings;
import io.claudeflow.swarm.memory.store.Batches;
import io.claudeflow.swarm.memory.store.DeclaredEntries;
import io.claudeflow.swarm.mesh.artifact.StoredArchive;
import io.claudeflow.swarm.mesh.memory.DeclaredEntry;
import io.claudeflow.swarm.mesh.memory.MemoryChannels;
import io.claudeflow.swarm.mesh.memory.MemoryCommand;
import io.claudeflow.swarm.mesh.memory.MemoryReply;
import io.vertx.core.Future;
import java.nio.charset.StandardCharsets;
import java.time.InstantSource;
import java.util.List;
import java.util.Set;
import java.util.function.Supplier;
import java.util.function.ToLongFunction;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Serves the requests on the bus, for SwarmMemories and the data of tasks. Used on the Vert.x context on which it is started. */
public final class DeclaredEntriesServer {
    private static final Logger LOG = LoggerFactory.getLogger(DeclaredEntriesServer.class);

    private final Bus bus;
    private final String clusterUid;
    private final DeclaredEntries entries;
    private final TaskResults results;
    private final TaskStores data;
    private final Supplier<Future<MemoryReply.Usage>> usage;
    private final ToLongFunction<EntryId> reads;
    private final Supplier<MemoryReply.Encryption> encryption;
    private final Supplier<Future<Boolean>> writesLost;
    private final InstantSource clock;

    /**
     * @param reads      the number of reads of an entry since the last call; called on the context, like the next one
     * @param encryption the state of encryption
     */
    public DeclaredEntriesServer(Bus bus, String clusterUid, DeclaredEntries entries, TaskResults results,
            TaskStores data, Supplier<Future<MemoryReply.Usage>> usage, ToLongFunction<EntryId> reads,
            Supplier<MemoryReply.Encryption> encryption, Supplier<Future<Boolean>> writesLost, InstantSource clock) {
        this.bus = bus;
        this.clusterUid = clusterUid;
        this.entries = entries;
        this.results = results;
        this.data = data;
        this.usage = usage;
        this.reads = reads;
        this.encryption = encryption;
        this.writesLost = writesLost;
        this.clock = clock;
    }

    public Future<Bus.Registration> start() {
        return bus.serve(MemoryChannels.GATEWAY, (request, _) -> answer(request));
    }

    private Future<MemoryReply> answer(MemoryCommand.Request request) {
        if (!request.clusterUid().equals(clusterUid)) {
            throw new SwarmException(ErrorCode.INVALID, "clusterUid: " + request.clusterUid()
                    + " is another swarm; this one is " + clusterUid);
        }
        return switch (request.command()) {
            case MemoryCommand.KeepEntry(var uid, var name, var entry) -> {
                Findings.refuseWrite(entry.namespace());
                var id = new EntryId(entry.namespace(), entry.key());
                yield entries.keep(uid, id, entry(name, entry))
                        .map(kept -> new MemoryReply.Kept(kept.entry().value().size(), kept.size(), kept.version(),
                                reads.applyAsLong(id)));
            }
            case MemoryCommand.KeepResult result -> results.keep(result)
                    .map(kept -> new MemoryReply.Kept(kept.entry().value().size(), kept.size(), kept.version(), 0));
            case MemoryCommand.KeepForReuse(var items) ->
                Batches.run(items, results::keepForReuse).map(MemoryReply.Outcomes::new);
            case MemoryCommand.SweepEntries(var uids) -> entries.sweep(uids).map(MemoryReply.Swept::new);
            case MemoryCommand.SweepTaskData() -> inBackground(data.sweep().round());
            case MemoryCommand.PruneArtifacts(var uid, var finished) ->
                data.recorded().prune(uid, finished).map(MemoryReply.Swept::new);
            case MemoryCommand.FindMissing(var uid, var pieces) ->
                data.missing(uid, pieces).map(MemoryReply.Missing::new);
            case MemoryCommand.ClaimUploads(var names) ->
                data.uploads().claimForRetry(names).map(MemoryReply.LostUploads::new);
            case MemoryCommand.KeepWithTask keep -> new JobData(data).keep(keep).map(new MemoryReply.Swept(0));
            case MemoryCommand.StoreRuns runs -> new JobData(data).store(runs).map(new MemoryReply.Swept(0));
            case MemoryCommand.ReadResult(var digest) -> data.results()
                    .read(digest)
                    .map(bytes -> new MemoryReply.Result(new String(bytes, StandardCharsets.UTF_8)));
            case MemoryCommand.ListChanges(var uid) -> data.recorded()
                    .list(uid, Set.of(), false)
                    .map(all -> new MemoryReply.Archives(
                            all.stream().filter(archive -> archive.step().startsWith(StoredArchive.CHANGES)).toList()));
            case MemoryCommand.ReadPart(var uid, var archive, var number) -> data.artifacts()
                    .get(new Artifacts.Run(uid, archive.step(), archive.attempt()), number)
                    .map(MemoryReply.Bytes::of);
            case MemoryCommand.ReadPin(var uid, var name) ->
                data.artifacts().pin(uid, name, null).map(MemoryReply.Bytes::of);
            case MemoryCommand.ReadUsage() -> usage.get().map(MemoryReply.class::cast);
            case MemoryCommand.ReadFileSpace() -> data.space().get().map(MemoryReply.Files::new);
            case MemoryCommand.ListLogs(var uid) -> data.logs().list(uid).map(MemoryReply.Logs::new);
            case MemoryCommand.ReadLogs(var uid, var names) ->
                data.logs().read(uid, names).map(MemoryReply.LogTexts::new);
            case MemoryCommand.KeepLog(var uid, var step, var attempt, var log) -> data.logs()
                    .put(TaskResults.WRITER, uid, step, attempt, log.getBytes(StandardCharsets.UTF_8), true)
                    .map(new MemoryReply.Logs(List.of()));
            case MemoryCommand.CheckWrites() ->
                writesLost.get().map(MemoryReply.Writes::new);
            case MemoryCommand.ReadEncryption() -> Future.succeededFuture(encryption.get());
        };
    }

    private static Future<MemoryReply> inBackground(Future<?> deletion) {
        deletion.onFailure(cause -> LOG.atWarn()
                .addKeyValue("reason", cause.getMessage())
                .log("the data of deleted tasks was not removed; this is tried again"));
        return Future.succeededFuture(new MemoryReply.Swept(0));
    }

    private Entry entry(String name, DeclaredEntry declared) {
        var bytes = declared.value().getBytes(StandardCharsets.UTF_8);
        return Entry.first(new Value(ContentType.of(null, bytes), bytes),
                new Labels(declared.type(), declared.tags(), declared.sharedWith(), declared.priority(),
                        declared.compression(), declared.encryption()),
                DeclaredEntries.owner(name), clock.instant(), declared.expires());
    }
}
