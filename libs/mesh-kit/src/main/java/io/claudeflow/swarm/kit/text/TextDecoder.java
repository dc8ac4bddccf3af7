package io.claudeflow.swarm.kit.text;

import io.claudeflow.swarm.kit.error.ErrorCode;
import io.claudeflow.swarm.kit.error.SwarmException;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;

/** Reads text as editors save it, also on Windows. */
public final class TextDecoder {
    private static final String MARK = "\uFEFF";

    private TextDecoder() {}

    /**
     * Decodes UTF-8, or UTF-16 if the text begins with a byte-order mark or one of its first two bytes is 0.
     *
     * @throws SwarmException Invalid, with the line and what to do, if it is neither
     */
    public static String read(byte[] saved) {
        var charset = charset(saved);
        try {
            return charset.newDecoder().decode(ByteBuffer.wrap(saved)).toString();
        } catch (CharacterCodingException e) {
            throw new SwarmException(ErrorCode.INVALID, "line " + line(saved, charset)
                    + " is not UTF-8: it was saved in another encoding, such as Latin-1 or Windows-1252. Save it as UTF-8, or convert"
                    + " it: iconv -f WINDOWS-1252 -t UTF-8", e);
        }
    }

    private static Charset charset(byte[] saved) {
        if (saved.length < 2 || saved.length % 2 != 0) {
            return StandardCharsets.UTF_8;
        }
        int first = saved[0] & 0xFF;
        int second = saved[1] & 0xFF;
        if (first == 0xFF && second == 0xFE || first != 0 && second == 0) {
            return StandardCharsets.UTF_16LE;
        }
        return first == 0xFE && second == 0xFF || first == 0 && second != 0
                ? StandardCharsets.UTF_16BE
                : StandardCharsets.UTF_8;
    }

    /** The first line that cannot be decoded. */
    private static long line(byte[] saved, Charset charset) {
        var readable = new String(saved, charset);
        return 1 + readable.substring(0, Math.max(0, readable.indexOf('\uFFFD')))
                .chars()
                .filter(one -> one == '\n')
                .count();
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
