package io.claudeflow.swarm.mesh.artifact;

import io.claudeflow.swarm.kit.text.Sha256;
import io.claudeflow.swarm.mesh.hivemind.DataPiece;
import io.claudeflow.swarm.mesh.hivemind.StepKey;
import io.claudeflow.swarm.mesh.memory.MemoryVariables;
import java.io.ByteArrayInputStream;
import java.io.FileNotFoundException;
import java.io.IOException;
import java.io.InputStream;
import java.security.MessageDigest;
import java.util.Collection;
import java.util.HexFormat;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The artifacts of one step: a zip file that is stored in parts.
 *
 * @param step {@code task} for the task's own script, else {@code sub.NAME} or, with the number of an item, {@code sub.NAME.3}
 * @param parts 0: the step has produced nothing
 * @param bytes of all parts together
 * @param digest SHA-256 of all parts together; null: the ledger has no record of it
 * @param label names the step for people; null: unknown
 */
public record StoredArchive(String step, int attempt, int parts, long bytes, @Nullable String digest,
        @Nullable String label) {
    public static final String PATH = "/v1/artifacts";
    /** The most bytes in a part. */
    public static final int PART_BYTES = MemoryVariables.MAX_VALUE_BYTES;
    public static final String UPLOADS = "/v1/uploads";
    /** {@code TASK/NAME} below it is a value that the first step of a task sets for all others. */
    public static final String PINS = "/v1/pins";
    /** Comes before the name of a step, for the archive with its changes. */
    public static final String CHANGES = "changes.";
    /** Begins the name of an archive that only a conversation's checkpoint refers to. */
    public static final String CHECKPOINT = "checkpoint.";
    /** An upload is stored like the artifacts of a task whose UID is this and its digest. */
    public static final String UPLOAD = "sha256:";
    private static final String OWN = "task";
    private static final String SUBTASK = "sub.";

    /** The archive that the ledger has recorded, whether or not the memory still has it. */
    public static StoredArchive of(String label, DataPiece piece) {
        return new StoredArchive((piece.kind() == DataPiece.Kind.CHANGES ? CHANGES : "") + step(piece.step()),
                piece.attempt(),
                Math.toIntExact(Math.ceilDiv(piece.bytes(), PART_BYTES)),
                piece.bytes(), piece.digest(), label);
    }

    /** The archives of a task, in the order in which they were stored. */
    public record Listing(List<StoredArchive> archives) {}

    /** The name of a step in this API.  */
    public static String step(String path) {
        return path.startsWith(StepKey.SUB) || StepKey.makesPatch(path) ? path.replace('/', '.') : OWN;
    }

    /** Begins the names of the saved folders of that step's conversation. It ends with their last dot. */
    public static String checkpoints(String taskUid, String path) {
        return CHECKPOINT + Sha256.hex(taskUid + "#" + path).substring(0, 16) + ".";
    }

    /** Whether a step of one of these subtasks has stored it. */
    public boolean isOf(Collection<String> subtasks) {
        return subtasks.contains(subtask());
    }

    /** The name of the subtask that has stored it; empty for the task's own script. */
    public String subtask() {
        return producer().startsWith(SUBTASK) ? producer().split("\\.", -1)[1] : "";
    }

    /** The name of the step that has stored it. */
    public String producer() {
        return step.startsWith(CHANGES) ? step.substring(CHANGES.length()) : step;
    }

    /** The name of that step for the option {@code --step}, such as {@code lint/3} or {@code candidate/0}. Only its label tells a candidate's best round from its last one. */
    public String stepOption() {
        var name = producer().replace('.', '/').replaceFirst("^" + StepKey.SUB, "");
        return StepKey.bestRoundOf(name).equals(label) ? StepKey.bestRoundOf(name) : name;
    }

    /** The URL path of an attempt's archive; those of its parts add a slash and a number from 0. */
    public static String path(String taskUid, String step, int attempt) {
        return taskUid.startsWith(UPLOAD) ? UPLOADS + "/" + taskUid : PATH + "/" + taskUid + "/" + step + "/" + attempt;
    }

    /** Fetches a part by its URL path. Throws FileNotFoundException if it does not exist. */
    public interface Parts {
        byte[] get(String path) throws IOException;
    }

    /** The zip file. Each part is fetched when it is needed. Reading fails if a part is missing, or if the content is not the recorded one. */
    public InputStream open(String taskUid, Parts source) {
        return new InputStream() {
            private InputStream part = InputStream.nullInputStream();
            private final MessageDigest seen = Sha256.digest(bytes);
            private int next;

            @Override
            public int read() throws IOException {
                return current().read();
            }

            @Override
            public int read(byte[] buffer, int offset, int length) throws IOException {
                return current().read(buffer, offset, length);
            }

            private InputStream current() throws IOException {
                while (part.available() == 0 && next < parts) {
                    part = new ByteArrayInputStream(fetch());
                }
                return part;
            }

            private byte[] fetch() throws IOException {
                byte[] content;
                try {
                    content = source.get(path(taskUid, step, attempt) + "/" + next++);
                } catch (FileNotFoundException e) {
                    throw new IOException(lost(taskUid, "are no longer in the shared memory"), e);
                }
                seen.update(content);
                if (next == parts && digest != null && !digest.equals(HexFormat.of().formatHex(seen.digest()))) {
                    throw new IOException(lost(taskUid, "have been changed in the shared memory"));
                }
                return content;
            }
        };
    }

    private String lost(String taskUid, String how) {
        if (taskUid.startsWith(UPLOAD)) {
            return "the files of the upload " + taskUid + " " + how + "; upload them again with --input";
        }
        return (step.startsWith(CHANGES) || step.startsWith(CHECKPOINT) ? "the changes of " : "the artifacts of ")
                + (label == null ? producer() : label) + " " + how + "; swarm task retry makes them again";
    }
}
