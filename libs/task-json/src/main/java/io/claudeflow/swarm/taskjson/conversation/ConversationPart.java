package io.claudeflow.swarm.taskjson.conversation;

import io.claudeflow.swarm.kit.bus.Json;
import io.claudeflow.swarm.kit.text.Sha256;
import io.claudeflow.swarm.mesh.agent.AttemptLog;
import io.claudeflow.swarm.mesh.hivemind.StepKey;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * The content of a checkpoint, or an earlier part of the conversation in the shared memory. This is a stored format.
 *
 * @param earlier the name of the part before this one, which is the hash of its JSON; null: this is the first
 * @param folder its files after the last entry; null: they are as it got them
 */
public record ConversationPart(int format, @Nullable String earlier, List<Entry> entries,
        @Nullable SavedFolder folder) {
    public static final int FORMAT = 1;
    private static final int HASH_DIGITS = 16;
    /** The namespace of the shared memory with the {@link Archived} conversations. */
    public static final String ARCHIVE = "conversations";

    /** The last checkpoint of a run, which outlives its task in the ledger. */
    public record Archived(String taskUid, String task, String step, int attempt, Instant at, String checkpoint) {}

    /** The key of an attempt's {@link Archived} conversation. An agent cannot overwrite the entry of another one, so each attempt has its own. */
    public static String archiveKey(StepKey attempt) {
        return ARCHIVE + "/" + AttemptLog.owner(attempt.taskUid()) + "/"
                + Sha256.hex(attempt.toString()).substring(0, HASH_DIGITS);
    }

    /** Throws IllegalArgumentException. */
    public static ConversationPart parse(String json) {
        var part = Json.read(json, ConversationPart.class);
        if (part.format() != FORMAT) {
            throw new IllegalArgumentException(
                    "the conversation has the format " + part.format() + ", and this release reads " + FORMAT);
        }
        return part;
    }

    /** The entries from the beginning. The function returns the JSON of the part with that name. */
    public List<Entry> all(UnaryOperator<String> parts) {
        var all = new ArrayList<>(entries);
        for (var name = earlier; name != null;) {
            var part = parse(parts.apply(name));
            all.addAll(0, part.entries());
            name = part.earlier();
        }
        return all;
    }
}
