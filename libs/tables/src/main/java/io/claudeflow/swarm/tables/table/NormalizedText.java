package io.claudeflow.swarm.tables.table;

import io.claudeflow.swarm.documents.text.Encodings;
import java.io.IOException;
import java.io.Reader;
import java.io.UncheckedIOException;
import java.nio.charset.CharacterCodingException;
import java.util.function.Consumer;

/** Unifies the ends of lines, and removes byte order marks and the end-of-file mark of DOS. Throws IllegalArgumentException for a binary file. */
final class NormalizedText extends Reader {
    private final Reader text;
    private final char[] chunk = new char[8 << 10];
    private int next;
    private int end;
    private boolean afterReturn;

    NormalizedText(Reader text) {
        this.text = text;
    }

    /** Returns the whole text of a file, in the encoding that {@link Encodings} detects. */
    static String of(byte[] saved, Consumer<String> notices) {
        try (var text = new NormalizedText(Reader.of(Encodings.decode(saved, null, notices)))) {
            return text.readAllAsString();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Fills the buffer unless the text ends. */
    @Override
    public int read(char[] buffer, int offset, int length) throws IOException {
        int count = 0;
        while (count < length && hasNext()) {
            char one = chunk[next++];
            InputTable.require(one != 0, "it is not a text file; save a spreadsheet as CSV first");
            if (one != '\uFEFF' && one != '\u001A') {
                if (!afterReturn || one != '\r' && one != '\n') {
                    buffer[offset + count++] = one == '\r' ? '\n' : one;
                }
                afterReturn = one == '\r';
            }
        }
        return count == 0 && length > 0 ? -1 : count;
    }

    private boolean hasNext() throws IOException {
        if (next == end) {
            next = 0;
            try {
                end = Math.max(0, text.read(chunk));
            } catch (CharacterCodingException e) {
                throw new IllegalArgumentException("a part of it does not have the encoding of its beginning;"
                        + " save it as CSV UTF-8, or convert it with: iconv -f ENCODING -t UTF-8", e);
            }
        }
        return next < end;
    }

    @Override
    public void close() throws IOException {
        text.close();
    }
}
