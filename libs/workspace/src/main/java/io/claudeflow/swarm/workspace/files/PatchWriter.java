package io.claudeflow.swarm.workspace.files;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Objects;
import java.util.function.Consumer;
import java.util.zip.DeflaterOutputStream;
import org.eclipse.jgit.diff.DiffFormatter;
import org.eclipse.jgit.diff.HistogramDiff;
import org.eclipse.jgit.diff.RawText;
import org.eclipse.jgit.diff.RawTextComparator;
import org.eclipse.jgit.util.QuotedString;
import org.eclipse.jgit.util.io.BinaryHunkOutputStream;
import org.jspecify.annotations.Nullable;

/** Writes changes as {@code git diff --binary} does. */
public final class PatchWriter {
    /** A longer text is written like a binary file, which needs no heap. */
    private static final int MAX_TEXT_BYTES = 4 << 20;
    private static final String NO_FILE = "0".repeat(40);

    private final OutputStream out;
    private final String prefix;
    private final Consumer<String> beginsFile;
    private boolean omitsBinaryContent;
    private boolean onlyUtf8;

    /** @param prefix comes before all paths */
    public PatchWriter(OutputStream out, String prefix) {
        this(out, prefix, _ -> {});
    }

    /** @param beginsFile gets the path of each file before its diff is written */
    PatchWriter(OutputStream out, String prefix, Consumer<String> beginsFile) {
        this.beginsFile = beginsFile;
        this.out = out;
        this.prefix = prefix;
    }

    /** Makes the patch one for readers. It only names a binary file, as {@code git diff} does without {@code --binary}. */
    public PatchWriter withoutBinaryContent() {
        omitsBinaryContent = true;
        return this;
    }

    /** Writes a text in another encoding like a binary file, so that the patch survives a clipboard, which holds characters instead of bytes. */
    public PatchWriter inUtf8() {
        onlyUtf8 = true;
        return this;
    }

    public void write(Changes changes) throws IOException {
        var paths = changes.paths();
        for (var rename : Renames.of(changes).entrySet()) {
            var to = rename.getKey();
            var from = rename.getValue().path();
            beginsFile.accept(to);
            line("diff --git " + name("a/", from) + " " + name("b/", to));
            line("similarity index " + rename.getValue().similarity() + "%");
            line("rename from " + name("", from) + "\nrename to " + name("", to));
            content(from, changes.before().get(from), to, changes.after().get(to));
            paths.remove(from);
            paths.remove(to);
        }
        for (var path : paths) {
            beginsFile.accept(path);
            var before = changes.before().get(path);
            var after = changes.after().get(path);
            if (before != null && after != null
                    && (before.mode() == FileVersion.Mode.LINK) != (after.mode() == FileVersion.Mode.LINK)) {
                file(path, before, null);
                file(path, null, after);
            } else {
                file(path, before, after);
            }
        }
        out.flush();
    }

    private void file(String path, @Nullable FileVersion before, @Nullable FileVersion after) throws IOException {
        line("diff --git " + name("a/", path) + " " + name("b/", path));
        content(path, before, path, after);
    }

    private void content(String from, @Nullable FileVersion before, String to, @Nullable FileVersion after)
            throws IOException {
        var old = Objects.requireNonNullElse(before, FileVersion.of(new byte[0]));
        var now = Objects.requireNonNullElse(after, FileVersion.of(new byte[0]));
        boolean sameMode = before != null && after != null && old.mode() == now.mode();
        if (!sameMode) {
            line(before == null
                    ? "new file mode " + mode(now)
                    : after == null
                            ? "deleted file mode " + mode(old)
                            : "old mode " + mode(old) + "\nnew mode " + mode(now));
        }
        var oldId = before == null ? NO_FILE : old.id();
        var newId = after == null ? NO_FILE : now.id();
        if (oldId.equals(newId)) {
            return;
        }
        line("index " + oldId + ".." + newId + (sameMode ? " " + mode(now) : ""));
        if (isBinary(old) || isBinary(now) || onlyUtf8 && !(isUtf8(old) && isUtf8(now))) {
            binary(old, now);
        } else if (old.size() + now.size() > 0) {
            line("--- " + (before == null ? "/dev/null" : nameBeforeHunks("a/", from)));
            line("+++ " + (after == null ? "/dev/null" : nameBeforeHunks("b/", to)));
            TextHunks.write(old, now, out);
        }
    }

    static boolean isBinary(FileVersion file) throws IOException {
        return file.size() > MAX_TEXT_BYTES || new String(file.bytes(), StandardCharsets.ISO_8859_1).indexOf(0) >= 0;
    }

    private static boolean isUtf8(FileVersion file) throws IOException {
        var bytes = file.bytes();
        return Arrays.equals(bytes, new String(bytes, StandardCharsets.UTF_8).getBytes(StandardCharsets.UTF_8));
    }

    private void binary(FileVersion old, FileVersion now) throws IOException {
        if (omitsBinaryContent) {
            line("Binary or very large files differ: " + old.size() + " bytes before, and " + now.size() + " after");
        } else {
            line("GIT binary patch");
            literal(now);
            literal(old);
        }
    }

    private void literal(FileVersion file) throws IOException {
        line("literal " + file.size());
        BinaryHunk.write(file, out);
        line("");
    }

    private static String mode(FileVersion file) {
        return Integer.toOctalString(file.mode().bits());
    }

    private String nameBeforeHunks(String side, String path) {
        return name(side, path) + ((prefix + path).contains(" ") ? "\t" : "");
    }

    private String name(String side, String path) {
        return QuotedString.GIT_PATH_MINIMAL.quote(side + prefix + path);
    }

    private void line(String text) throws IOException {
        out.write((text + "\n").getBytes(StandardCharsets.UTF_8));
    }

    /**
     * An AOT cache cannot hold the classes of JGit, because its jar is signed. If a cached class converted between their types, the JVM would check that
     * signature at the start of every command. So this class and the next one extend classes of JGit, which keeps them out of the cache.
     */
    private static final class TextHunks extends DiffFormatter {
        private TextHunks(OutputStream out) {
            super(out);
        }

        static void write(FileVersion before, FileVersion after, OutputStream out) throws IOException {
            var old = new RawText(before.bytes());
            var now = new RawText(after.bytes());
            try (var hunks = new TextHunks(out)) {
                hunks.format(new HistogramDiff().diff(RawTextComparator.DEFAULT, old, now), old, now);
            }
        }
    }

    private static final class BinaryHunk extends BinaryHunkOutputStream {
        private BinaryHunk(OutputStream out) {
            super(out);
        }

        static void write(FileVersion file, OutputStream out) throws IOException {
            try (var deflated = new DeflaterOutputStream(new BinaryHunk(out))) {
                file.copyTo(deflated);
            }
        }

        @Override
        public void close() throws IOException {
            // The patch goes on.
            flush();
        }
    }
}
