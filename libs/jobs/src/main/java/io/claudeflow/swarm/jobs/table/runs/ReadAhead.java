package io.claudeflow.swarm.jobs.table.runs;

import io.claudeflow.swarm.client.service.MemoryClient;
import io.claudeflow.swarm.kit.error.ErrorCode;
import io.claudeflow.swarm.kit.error.SwarmException;
import java.util.List;
import java.util.Map;

/** Reads entries that are asked for in a known order, many in one request. One thread uses it; it blocks. */
final class ReadAhead implements StoredField.Memory {
    private final List<String> keys;
    private final Batch batch;
    private final StoredField.Memory single;
    private Map<String, byte[]> values = Map.of();
    private int asked;

    interface Batch {
        /** Returns the values of those keys that exist. */
        Map<String, byte[]> get(List<String> keys) throws InterruptedException;
    }

    /**
     * @param keys has one key for each call of {@link #get}
     * @param single reads an entry that a batch has not returned, and so gives the reason if it is missing
     */
    ReadAhead(List<String> keys, Batch batch, StoredField.Memory single) {
        this.keys = keys;
        this.batch = batch;
        this.single = single;
    }

    @Override
    public byte[] get(String key) throws InterruptedException {
        int at = asked++;
        if (at % MemoryClient.MAX_BATCH == 0) {
            try {
                values = batch.get(keys.subList(at, Math.min(keys.size(), at + MemoryClient.MAX_BATCH)));
            } catch (SwarmException e) {
                // The values may be too long for one answer.
                if (e.code().blame() != ErrorCode.Blame.USER) {
                    throw e;
                }
            }
        }
        var value = values.get(key);
        return value == null ? single.get(key) : value;
    }
}
