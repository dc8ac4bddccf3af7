package io.claudeflow.swarm.workspace.files;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

/** As much of a patch as fits a limit, and the size of the whole. If the patch is too long, its longest files are shortened to equal shares. */
public record PatchHead(String text, long bytes) {
    /** A smaller share would have little more than the file's header, so some files are left out instead. */
    private static final int MIN_SHARE_BYTES = 512;
    /** The room for a line that says what is left out. */
    private static final int NOTE_BYTES = 80;

    public static PatchHead of(Changes changes, int maxBytes) throws IOException {
        var parts = new ArrayList<Part>();
        // The first pass measures the files, and the second keeps the share of each.
        var measured = new Sink();
        var moved = Renames.of(changes).keySet();
        new PatchWriter(measured, "", path -> {
            measured.part = new Part(
                    moved.contains(path) || changes.before().containsKey(path) && changes.after().containsKey(path));
            parts.add(measured.part);
        }).write(changes);
        long bytes = parts.stream().mapToLong(part -> part.size).sum();
        share(parts, bytes <= maxBytes ? maxBytes : maxBytes - NOTE_BYTES);

        var kept = new Sink();
        var next = parts.iterator();
        new PatchWriter(kept, "", _ -> {
            kept.part = next.next();
            kept.part.size = 0;
        }).write(changes);
        var text = new StringBuilder();
        parts.stream().filter(part -> part.share > 0).forEach(part -> text.append(part.text()));
        long leftOut = parts.stream().filter(part -> part.share == 0).count();
        if (leftOut > 0 && maxBytes >= NOTE_BYTES) {
            text.append("[Files that are left out of this diff: ").append(leftOut).append(".]\n");
        }
        return new PatchHead(text.toString(), bytes);
    }

    /** If there is no room for all files, the edited ones come first, because generated files are mostly new. */
    private static void share(List<Part> parts, int room) {
        var shown = new ArrayList<Part>();
        long needed = 0;
        for (var part : parts.stream().sorted(Comparator.comparing(each -> !each.edited)).toList()) {
            long least = Math.min(part.size, MIN_SHARE_BYTES);
            if (needed + least <= room) {
                needed += least;
                shown.add(part);
            }
        }
        shown.sort(Comparator.comparingLong(part -> part.size));
        int left = room;
        for (int i = 0; i < shown.size(); i++) {
            var part = shown.get(i);
            part.share = (int) Math.min(part.size, left / (shown.size() - i));
            left -= part.share;
        }
    }

    /** The diff of one file. */
    private static final class Part {
        private final boolean edited;
        private final ByteArrayOutputStream head = new ByteArrayOutputStream(0);
        private long size;
        private int share;

        Part(boolean edited) {
            this.edited = edited;
        }

        String text() {
            if (size <= share) {
                return head.toString(StandardCharsets.UTF_8);
            }
            var bytes = head.toByteArray();
            int end = share - NOTE_BYTES;
            int lineEnd = head.toString(StandardCharsets.ISO_8859_1).lastIndexOf('\n', end - 1) + 1;
            // Only a very long line is cut in its middle, and then between two characters.
            end = lineEnd > end / 2 ? lineEnd : end;
            while (end > lineEnd && (bytes[end] & 0xC0) == 0x80) {
                end--;
            }
            return new String(bytes, 0, end, StandardCharsets.UTF_8) + (end == lineEnd ? "" : "\n")
                    + "[The diff of this file is shortened by " + (size - end) + " bytes.]\n";
        }
    }

    /** Counts the bytes of the current file, and keeps its share of them. */
    private static final class Sink extends OutputStream {
        private Part part = new Part(false);

        @Override
        public void write(int value) {
            if (part.size++ < part.share) {
                part.head.write(value);
            }
        }

        @Override
        public void write(byte[] bytes, int offset, int length) {
            part.head.write(bytes, offset, Math.clamp(part.share - part.size, 0, length));
            part.size += length;
        }
    }
}
