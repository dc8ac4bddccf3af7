package io.claudeflow.swarm.agent.llm;

import io.claudeflow.swarm.kit.text.Sha256;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/** Divides the text of a patch into pieces. A piece ends with a file if it can, and otherwise with a hunk or with a line. Pure. */
record PatchPieces(String patch) {
    private static final String FILE = "diff --git ";
    private static final String HUNK = "@@ ";
    private static final String BEGINS_INSIDE = "[The diff of this file begins in an earlier piece.]\n";
    private static final String LINE_GOES_ON = "[The following line begins in an earlier piece.]\n";
    private static final String ENDS_INSIDE = "[The diff of this file goes on in the next piece.]";
    private static final int NOTE_CHARS = BEGINS_INSIDE.length() + LINE_GOES_ON.length() + ENDS_INSIDE.length() + 2;
    /** A border of a file or a hunk is passed over if the piece would fill less than this share of its room. */
    private static final double MIN_SHARE = 0.25;

    /** The characters of the patch from the first position up to, but not including, the second. */
    record Piece(int from, int to) {}

    /** Divides a piece, so that the {@link #text} of each new piece has at most about that many characters. */
    List<Piece> divide(Piece whole, int chars) {
        var pieces = new ArrayList<Piece>();
        for (int from = whole.from(); from < whole.to(); from = pieces.getLast().to()) {
            int room = Math.max(chars / 2, chars - NOTE_CHARS - fileHeader(from).length());
            boolean fits = whole.to() - from <= (isFileBorder(from) && isFileBorder(whole.to()) ? chars : room);
            pieces.add(new Piece(from, fits ? whole.to() : end(from, room)));
        }
        return pieces;
    }

    private int end(int from, int room) {
        var window = patch.substring(from, from + room);
        for (var start : List.of(FILE, HUNK)) {
            int border = window.lastIndexOf("\n" + start) + 1;
            if (border > MIN_SHARE * room) {
                return from + border;
            }
        }
        int lineEnd = window.lastIndexOf('\n') + 1;
        return from + (lineEnd > 0 ? lineEnd : Character.isHighSurrogate(window.charAt(room - 1)) ? room - 1 : room);
    }

    /** A piece that begins inside a file repeats the header of that file, and one that begins inside a line repeats the sign of that line. */
    String text(Piece piece) {
        var text = new StringBuilder();
        if (!isFileBorder(piece.from())) {
            text.append(fileHeader(piece.from())).append(BEGINS_INSIDE);
            int lineStart = patch.lastIndexOf('\n', piece.from() - 1) + 1;
            if (lineStart < piece.from()) {
                text.append(LINE_GOES_ON).append(patch.charAt(lineStart));
            }
        }
        text.append(patch, piece.from(), piece.to());
        if (!isFileBorder(piece.to())) {
            text.append(patch.charAt(piece.to() - 1) == '\n' ? "" : "\n").append(ENDS_INSIDE);
        }
        return text.toString();
    }

    Piece whole() {
        return new Piece(0, patch.length());
    }

    /** The diffs of the single files. */
    List<Piece> diffs() {
        var diffs = new ArrayList<Piece>();
        for (int from = 0; from < patch.length(); from = diffs.getLast().to()) {
            int next = patch.indexOf("\n" + FILE, from) + 1;
            diffs.add(new Piece(from, next == 0 ? patch.length() : next));
        }
        return diffs;
    }

    /** Identifies the diff of a file, wherever it stands in a patch. */
    String digest(Piece diff) {
        return Sha256.hex(patch.substring(diff.from(), diff.to()));
    }

    /** The patch without the diffs that have these digests. It stays whole if no diff would be left. */
    PatchPieces without(Set<String> digests) {
        var rest = diffs().stream()
                .filter(diff -> !digests.contains(digest(diff)))
                .map(this::text)
                .collect(Collectors.joining());
        return rest.isEmpty() ? this : new PatchPieces(rest);
    }

    /** The new paths of the files that the piece has, wholly or in part. */
    List<String> files(Piece piece) {
        return text(piece).lines()
                .filter(line -> line.startsWith(FILE))
                .map(line -> line.replaceFirst(".* (\"?)b/", "$1"))
                .toList();
    }

    /** Names the piece for people, by the share of the patch that it covers. */
    String label(Piece piece) {
        return "the patch from %d%% to %d%%".formatted(100L * piece.from() / patch.length(),
                100L * piece.to() / patch.length());
    }

    private boolean isFileBorder(int position) {
        return position == 0 || position == patch.length() || patch.startsWith("\n" + FILE, position - 1);
    }

    /** The first line of the diff that contains that position. */
    private String fileHeader(int position) {
        int start = patch.lastIndexOf("\n" + FILE, position - 1) + 1;
        return patch.substring(start, Math.max(start, patch.indexOf('\n', start) + 1));
    }
}
