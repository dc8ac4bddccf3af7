package io.claudeflow.swarm.memory.artifact;

import io.claudeflow.swarm.memory.entry.Change;
import io.claudeflow.swarm.memory.entry.Condition;
import io.claudeflow.swarm.memory.entry.EntryId;
import io.claudeflow.swarm.memory.entry.Filter;
import io.claudeflow.swarm.memory.entry.Value;
import io.claudeflow.swarm.memory.store.Memory;
import io.claudeflow.swarm.mesh.backup.PartServer;
import io.claudeflow.swarm.mesh.backup.PartTransfer;
import io.claudeflow.swarm.mesh.token.Caller;
import io.vertx.core.Future;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The folders in S3 that have a swarm's artifacts. Restored artifacts stay in the folder of the earlier swarm, which may still be running,
 * so a swarm deletes only in its own. That is {@code NAMESPACE/NAME}, or {@code NAMESPACE/NAME.UID} if the earlier swarm has the same name
 * and may still use it. A restore records folders as empty entries of {@value #NAMESPACE}, which the next backup passes on. Used on the
 * memory's context.
 */
public final class BucketFolders {
    public static final String NAMESPACE = "swarm.origins";

    private static final Caller WRITER = new Caller.Person("artifacts");
    private static final Filter OWN = new Filter("", Optional.empty(), Optional.empty(), Optional.of(WRITER.account()));
    private static final Change MARK = new Change(_ -> new Value("application/octet-stream", new byte[0]), null, null,
            null, null, null, null, null);
    private static final int MAX_FOLDERS = 1_000;

    private final Memory memory;
    private final String self;
    private final String clusterUid;

    /** @param self {@code namespace/name} of this swarm */
    public BucketFolders(Memory memory, String self, String clusterUid) {
        this.memory = memory;
        this.self = self;
        this.clusterUid = clusterUid;
    }

    /** The swarm's own folder, then the others, the most recent first. */
    public Future<List<String>> list() {
        return recorded().map(folders -> {
            var own = folders.stream().filter(folder -> folder.startsWith(self + ".")).findFirst().orElse(self);
            return Stream.concat(Stream.of(own), folders.stream()).distinct().toList();
        });
    }

    private Future<Void> record(String folder) {
        return memory.write(WRITER, new EntryId(NAMESPACE, folder), MARK, Condition.NONE).mapEmpty();
    }

    private Future<List<String>> recorded() {
        return memory.list(WRITER, NAMESPACE, OWN, "", MAX_FOLDERS)
                .map(page -> page.entries()
                        .stream()
                        .sorted(Comparator.comparing(folder -> folder.stored().entry().updated(),
                                Comparator.reverseOrder()))
                        .map(folder -> folder.id().key())
                        .toList());
    }

    /** Returns pages that also record where a restored backup comes from. */
    public PartServer.Pages recordedFrom(PartServer.Pages entries) {
        return new PartServer.Pages() {
            @Override
            public Future<PartTransfer.Page> read(String cursor) {
                return entries.read(cursor);
            }

            @Override
            public Future<Void> write(PartTransfer.Import page) {
                var origin = page.origin();
                if (page.offset() > 0 || origin == null || origin.equals(self) && page.ended()) {
                    return entries.write(page);
                }
                return record(origin)
                        .compose(_ -> origin.equals(self) ? record(self + "." + clusterUid) : Future.succeededFuture())
                        .compose(_ -> entries.write(page));
            }
        };
    }
}
