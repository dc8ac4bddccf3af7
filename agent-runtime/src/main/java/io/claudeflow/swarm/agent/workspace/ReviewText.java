package io.claudeflow.swarm.agent.workspace;

import io.claudeflow.swarm.kit.text.SecretMask;
import io.claudeflow.swarm.mesh.agent.OutputLimits;
import io.claudeflow.swarm.workspace.files.Changes;
import io.claudeflow.swarm.workspace.files.FileVersion;
import io.claudeflow.swarm.workspace.files.PatchHead;
import io.claudeflow.swarm.workspace.files.PatchWriter;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;

/**
 * The text of a patch that is too long for the ledger, as its reviewer reads it. The candidate stores the text beside its changes, because only the
 * candidate's step knows the secrets that have to be masked.
 */
final class ReviewText {
    /** The name of the text in the archive of the changes, which is a stored format. */
    private static final String ENTRY = "review.diff";
    /** A longer text has more than two million tokens. Its reviewer gets only the part that the ledger has, and the task warns of that. */
    private static final int MAX_BYTES = 8 << 20;

    private ReviewText() {}

    /** Returns the archive of a candidate's changes, which includes the text if the patch is long. */
    static NavigableMap<String, FileVersion> archive(Changes changes, SecretMask mask) throws IOException {
        var archive = changes.archive();
        if (PatchHead.of(changes, 0).bytes() > OutputLimits.MAX_PATCH_CHARS) {
            var text = new LimitedText();
            new PatchWriter(text, "").withoutBinaryContent().write(changes);
            if (text.size() <= MAX_BYTES) {
                archive.put(ENTRY,
                        FileVersion
                                .of(mask.on(text.toString(StandardCharsets.UTF_8)).getBytes(StandardCharsets.UTF_8)));
            }
        }
        return archive;
    }

    /** Returns nothing if the patch is short or too long, or if an older release has stored it. */
    static Optional<String> in(Map<String, FileVersion> archive) throws IOException {
        var text = archive.get(ENTRY);
        return text == null ? Optional.empty() : Optional.of(new String(text.bytes(), StandardCharsets.UTF_8));
    }

    /** Stops growing once it is beyond the limit. */
    private static final class LimitedText extends ByteArrayOutputStream {
        @Override
        public synchronized void write(int value) {
            if (count <= MAX_BYTES) {
                super.write(value);
            }
        }

        @Override
        public synchronized void write(byte[] bytes, int offset, int length) {
            if (count <= MAX_BYTES) {
                super.write(bytes, offset, length);
            }
        }
    }
}
