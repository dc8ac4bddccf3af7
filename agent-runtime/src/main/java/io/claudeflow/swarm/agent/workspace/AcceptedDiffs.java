package io.claudeflow.swarm.agent.workspace;

import io.claudeflow.swarm.agent.artifact.ArchiveClient;
import io.claudeflow.swarm.kit.text.Sha256;
import io.claudeflow.swarm.mesh.artifact.StoredArchive;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.HashSet;
import java.util.Set;
import java.util.TreeSet;

/**
 * Remembers which files of a long patch its review has accepted, so that an objection to one file does not cost another review of all files. Each review
 * has a pin of the task, with one digest in each line. Without its pin, a review is only repeated. Blocks.
 */
public record AcceptedDiffs(String taskUid, ArchiveClient memory, String request) {
    private static final int REQUEST_DIGEST_CHARS = 16;

    /** The digests that the reviews of the earlier candidates have stored. */
    public Set<String> before(int candidate) {
        var digests = new HashSet<String>();
        for (int earlier = 0; earlier < candidate; earlier++) {
            try {
                new String(memory.get(pin(earlier)), StandardCharsets.UTF_8).lines().forEach(digests::add);
            } catch (IOException e) {
                // That candidate had no review in pieces, or the memory is away.
            }
        }
        return digests;
    }

    public void store(int candidate, Set<String> digests) {
        try {
            var _ = memory.put(pin(candidate),
                    (String.join("\n", new TreeSet<>(digests)) + "\n").getBytes(StandardCharsets.UTF_8));
        } catch (IOException e) {
            // The verdict is paid for, and must not be lost because the memory is full.
        }
    }

    /** A retry may have another request, for which the earlier verdicts do not hold. */
    private String pin(int candidate) {
        return StoredArchive.PINS + "/" + taskUid + "/accepted."
                + Sha256.hex(request).substring(0, REQUEST_DIGEST_CHARS)
                + "." + candidate;
    }
}
