package io.claudeflow.swarm.kit.text;

import io.claudeflow.swarm.kit.error.ErrorCode;
import io.claudeflow.swarm.kit.error.SwarmException;
import java.nio.ByteBuffer;
import java.nio.CharBuffer;
import java.nio.charset.StandardCharsets;
import java.util.stream.Stream;

/** Reads text as editors save it, also on Windows. */
public final class TextDecoder {
    private static final String MARK = "\uFEFF";

    private TextDecoder() {}

    /**
     * Decodes UTF-8, or UTF-16 if the text begins with its byte-order mark. It guesses nothing, because a wrong guess would change what a script or a
     * manifest does. The class {@code Encodings} of the module {@code documents} detects the encoding of documents and tables.
     *
     * @throws SwarmException Invalid, with the line and what to do, if the text has another encoding
     */
    public static String read(byte[] saved) {
        var charset = Stream.of(StandardCharsets.UTF_16LE, StandardCharsets.UTF_16BE)
                .filter(wide -> new String(saved, 0, Math.min(2, saved.length), wide).equals(MARK))
                .findFirst()
                .orElse(StandardCharsets.UTF_8);
        var decoded = CharBuffer.allocate(saved.length);
        boolean failed = charset.newDecoder().decode(ByteBuffer.wrap(saved), decoded, true).isError();
        var text = decoded.flip().toString();
        if (text.indexOf(0) >= 0) {
            throw new SwarmException(ErrorCode.INVALID, "it has zero bytes, so it is binary, or some of it is UTF-16"
                    + " without a byte-order mark. Save it as UTF-8");
        }
        if (failed) {
            throw new SwarmException(ErrorCode.INVALID, "line " + (1 + text.chars().filter(one -> one == '\n').count())
                    + " is not UTF-8: it was saved in another encoding, such as Latin-1 or Windows-1252. Save it as UTF-8, or convert"
                    + " it: iconv -f WINDOWS-1252 -t UTF-8");
        }
        return text;
    }

    /**
     * Removes the byte-order mark, and the carriage returns before line feeds. If only some lines end with a carriage return, it may be
     * intended, and stays.
     */
    public static String plain(String saved) {
        var text = saved.startsWith(MARK) ? saved.substring(MARK.length()) : saved;
        if (text.indexOf('\r') < 0) {
            return text;
        }
        var unix = text.replace("\r\n", "\n");
        long ends = text.chars().filter(one -> one == '\n').count();
        return text.length() - unix.length() == ends ? unix : text;
    }
}
