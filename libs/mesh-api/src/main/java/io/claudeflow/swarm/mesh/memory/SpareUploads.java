package io.claudeflow.swarm.mesh.memory;

import io.claudeflow.swarm.kit.bus.Channel;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The mesh operator's answer to a gateway that needs room: those of some uploads that no task needs any more. */
public record SpareUploads(List<Upload> uploads) {
    /** The request has the names of uploads in place of UIDs. Fails as Unavailable while the operator cannot be sure. */
    public static final Channel<DeletedTasks.Request, SpareUploads> CHANNEL = new Channel<>("spare-uploads",
            DeletedTasks.Request.class, SpareUploads.class, Duration.ofSeconds(5));
    /** The header with which a command claims an upload for the task that it is about to create. Its value identifies the command. */
    public static final String CLAIM_HEADER = "Swarm-Claim";
    /** The value of that header for a request that only reads. */
    public static final String NO_CLAIM = "none";
    /** How long a claim waits for its task. */
    public static final Duration CLAIM_LIFETIME = Duration.ofMinutes(15);

    public SpareUploads {
        uploads = List.copyOf(uploads);
    }

    /**
     * @param ended when the last job that names it has ended; null: no task names it
     * @param toCheck whether one of these jobs has ended with rows to check, for which a person needs the documents
     * @param startsMillisAgo for each task that has recently begun with it, deleted ones too, how long ago that was. Ages need no common clock
     */
    public record Upload(String name, @Nullable Instant ended, boolean toCheck, List<Long> startsMillisAgo) {
        public Upload {
            startsMillisAgo = List.copyOf(startsMillisAgo);
        }
    }
}
