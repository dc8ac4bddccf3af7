package io.claudeflow.swarm.documents.convert;

import java.io.ByteArrayOutputStream;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.Optional;

/** Removes the tags of a JPEG file without decoding it, which takes a hundredth of the time and changes no pixel. Pure. */
final class JpegTags {
    private static final int MARK = 0xFF;
    private static final int START = 0xD8;
    private static final int END = 0xD9;
    private static final int SCAN = 0xDA;
    private static final int COMMENT = 0xFE;
    /** The application segments that say how to read the colours, by their markers and their first bytes. */
    private static final Map<Integer, String> COLOURS = Map.of(0xE0, "JFIF\0", 0xE2, "ICC_PROFILE\0", 0xEE, "Adobe");

    private JpegTags() {}

    /**
     * Also leaves out what follows the picture, where phones put further pictures and videos with tags of their own. Empty: the file is damaged, or
     * is of a rare kind that a provider may not decode, such as CMYK.
     */
    static Optional<byte[]> removed(byte[] file) {
        if (file.length < 2 || unsigned(file, 0) != MARK || unsigned(file, 1) != START) {
            return Optional.empty();
        }
        var out = new ByteArrayOutputStream(file.length);
        out.write(file, 0, 2);
        boolean scanned = false;
        for (int at = 2; at + 2 <= file.length && unsigned(file, at) == MARK;) {
            int marker = unsigned(file, at + 1);
            if (marker == END) {
                out.write(file, at, 2);
                return scanned ? Optional.of(out.toByteArray()) : Optional.empty();
            }
            int end = at + 4 > file.length ? 0 : at + 2 + (unsigned(file, at + 2) << 8 | unsigned(file, at + 3));
            if (end < at + 4 || end > file.length) {
                break;
            }
            if (marker == COMMENT || (marker & 0xF0) == 0xE0) {
                var head = new String(file, at + 4, end - at - 4, StandardCharsets.ISO_8859_1);
                if (COLOURS.containsKey(marker) && head.startsWith(COLOURS.get(marker))) {
                    out.write(file, at, end - at);
                }
            } else if (isCommon(marker, file, at + 4, end)) {
                scanned |= marker == SCAN;
                end = marker == SCAN ? endOfScan(file, end) : end;
                out.write(file, at, end - at);
            } else {
                break;
            }
            at = end;
        }
        return Optional.empty();
    }

    /** The tables, the scans, and a frame with Huffman codes, 8 bits, and one or three colours. */
    private static boolean isCommon(int marker, byte[] file, int from, int to) {
        return switch (marker) {
            case 0xC0, 0xC1, 0xC2 -> to - from > 5 && file[from] == 8 && (file[from + 5] == 1 || file[from + 5] == 3);
            case 0xC4, 0xDB, 0xDD, SCAN -> true;
            default -> false;
        };
    }

    /** Inside a scan, a mark is followed by a zero or by the number of a restart. */
    private static int endOfScan(byte[] file, int from) {
        for (int at = from; at + 1 < file.length; at++) {
            if (file[at] == (byte) MARK && file[at + 1] != 0 && file[at + 1] != (byte) MARK
                    && (unsigned(file, at + 1) & 0xF8) != 0xD0) {
                return at;
            }
        }
        return file.length;
    }

    private static int unsigned(byte[] file, int at) {
        return Byte.toUnsignedInt(file[at]);
    }
}
