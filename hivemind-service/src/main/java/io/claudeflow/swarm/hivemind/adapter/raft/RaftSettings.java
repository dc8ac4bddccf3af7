package io.claudeflow.swarm.hivemind.adapter.raft;

import io.claudeflow.swarm.hivemind.port.VolumeBudget;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.apache.ratis.conf.RaftProperties;
import org.apache.ratis.grpc.GrpcConfigKeys;
import org.apache.ratis.server.RaftServerConfigKeys;
import org.apache.ratis.util.SizeInBytes;
import org.apache.ratis.util.TimeDuration;

/** Ratis' settings, and why they differ from its defaults. */
final class RaftSettings {
    private static final long ELECTION_MILLIS = 300;
    private static final long MAX_ELECTION_MILLIS = 2 * ELECTION_MILLIS;
    private static final long FIRST_MILLIS = 100;

    /**
     * The largest entry. A leader that tries to append a larger one steps down, and so does the next leader that gets the same command.
     * This is Ratis' default; never raise it: a replica with a lower limit could not read the log.
     */
    static final int MAX_ENTRY_BYTES = 4 << 20;

    private RaftSettings() {}

    static RaftProperties of(RaftConfig config, VolumeBudget budget) {
        var properties = new RaftProperties();
        RaftServerConfigKeys.setStorageDir(properties, List.of(config.data().resolve("raft").toFile()));
        RaftServerConfigKeys.setRemovedGroupsDir(properties, config.data().resolve("removed").toFile());
        GrpcConfigKeys.Server.setHost(properties, config.host());
        GrpcConfigKeys.Server.setPort(properties, config.port());
        elections(properties, config);
        log(properties, budget);
        snapshots(properties);
        return properties;
    }

    /** The shortest election timeout, in milliseconds: a follower elects no other leader within it after its leader's last message. */
    static long election(RaftConfig config) {
        return config.timeoutScale().of(ELECTION_MILLIS);
    }

    private static void elections(RaftProperties properties, RaftConfig config) {
        var longest = millis(config.timeoutScale().of(MAX_ELECTION_MILLIS));
        // With the default of 150 to 300 ms, load alone can cause elections; there is no load yet at the first election. A follower checks
        // for its leader once per timeout, so it may take twice the maximum to notice that the leader is gone.
        RaftServerConfigKeys.Rpc.setTimeoutMin(properties, millis(election(config)));
        RaftServerConfigKeys.Rpc.setTimeoutMax(properties, longest);
        // After a failed first election the next one follows only after the normal timeout. Where that is long, the founders take turns.
        long turn = (config.timeoutScale().of(FIRST_MILLIS) - FIRST_MILLIS)
                * Math.max(0, config.founders().indexOf(config.ordinal()));
        RaftServerConfigKeys.Rpc.setFirstElectionTimeoutMin(properties, millis(turn + FIRST_MILLIS));
        RaftServerConfigKeys.Rpc.setFirstElectionTimeoutMax(properties, millis(turn + 2 * FIRST_MILLIS));
        // How long a replica that stepped down may not lead again. A new leader that gets no answer at once steps down, and may by then be
        // the only one with the last entry: with the default of 10 s there could be no leader for that long. It is also the length of a
        // pause after which a leader steps down by itself.
        RaftServerConfigKeys.LeaderElection.setLeaderStepDownWaitTime(properties, longest);
        // By default Ratis closes its server after a pause of a minute, such as a laptop's sleep. It is enough that a leader steps down.
        RaftServerConfigKeys.setCloseThreshold(properties, TimeDuration.valueOf(36_500, TimeUnit.DAYS));
        RaftServerConfigKeys.Read.setLeaderLeaseEnabled(properties, true);
    }

    private static void log(RaftProperties properties, VolumeBudget budget) {
        // Each metadata entry costs its own write and fsync: without them 2.16 ms became 1.08 ms.
        RaftServerConfigKeys.Log.setLogMetadataEnabled(properties, false);
        // With composed appends, those of two streams of one leader may change places (Ratis 3.3.0, NavigableIndices). One then fails, all
        // later ones get the same failure, and the replica receives nothing more until it is restarted.
        RaftServerConfigKeys.Log.setAppendEntriesComposeEnabled(properties, false);
        RaftServerConfigKeys.Log.setSegmentSizeMax(properties, SizeInBytes.valueOf(budget.segment()));
        RaftServerConfigKeys.Log.setPreallocatedSize(properties, SizeInBytes.valueOf(budget.segment() / 2));
        RaftServerConfigKeys.Log.setSegmentCacheNumMax(properties, 2);
        RaftServerConfigKeys.Log.Appender.setBufferByteLimit(properties, SizeInBytes.valueOf(MAX_ENTRY_BYTES));
        // With 0 every entry would be sent alone.
        RaftServerConfigKeys.Log.Appender.setWaitTimeMin(properties, TimeDuration.ONE_MILLISECOND);
        // By default the pauses between retries grow to 5 s: a follower that is back would hear from its leader only then, and start
        // elections meanwhile.
        RaftServerConfigKeys.Log.Appender.setRetryPolicy(properties, "1ms,10, 100ms,1000000");
        RaftServerConfigKeys.RetryCache.setExpiryTime(properties, TimeDuration.valueOf(5, TimeUnit.SECONDS));
    }

    private static void snapshots(RaftProperties properties) {
        // LogCompaction decides about snapshots and purging. The trigger is on only for the snapshot at a stop.
        RaftServerConfigKeys.Snapshot.setAutoTriggerEnabled(properties, true);
        RaftServerConfigKeys.Snapshot.setAutoTriggerThreshold(properties, Long.MAX_VALUE);
        RaftServerConfigKeys.Snapshot.setCreationGap(properties, 1);
        RaftServerConfigKeys.Snapshot.setRetentionFileNum(properties, 2);
        // Eight chunks are under way to a follower at once. With the default of 16 MB, a large snapshot would take 128 MB and their copies.
        RaftServerConfigKeys.Log.Appender.setSnapshotChunkSizeMax(properties, SizeInBytes.valueOf("1MB"));
        RaftServerConfigKeys.Log.setPurgeGap(properties, 1);
    }

    private static TimeDuration millis(long millis) {
        return TimeDuration.valueOf(millis, TimeUnit.MILLISECONDS);
    }
}
