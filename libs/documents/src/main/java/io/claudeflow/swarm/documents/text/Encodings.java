package io.claudeflow.swarm.documents.text;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.Charset;
import java.nio.file.Path;
import org.apache.tika.detect.DefaultEncodingDetector;
import org.apache.tika.detect.EncodingDetector;
import org.apache.tika.io.TikaInputStream;
import org.apache.tika.metadata.HttpHeaders;
import org.apache.tika.metadata.Metadata;
import org.apache.tika.parser.ParseContext;
import org.jspecify.annotations.Nullable;

/** Asks Tika for the encoding of a text. Tika weighs a byte order mark, a declared encoding and the bytes themselves. */
public final class Encodings {
    /** Tika looks at this much of a file. */
    public static final int EXAMINED_BYTES = 16 << 20;
    private static final EncodingDetector DETECTOR = new DefaultEncodingDetector();

    private Encodings() {}

    /** The text keeps its byte order mark. */
    public static String decode(byte[] saved) {
        return decode(saved, null);
    }

    /** @param declared the encoding that the header of a mail names; null: none */
    public static String decode(byte[] saved, @Nullable String declared) {
        return new String(saved, of(saved, declared));
    }

    public static Charset of(byte[] saved) {
        return of(saved, null);
    }

    private static Charset of(byte[] saved, @Nullable String declared) {
        try {
            return detect(TikaInputStream.get(saved), declared);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    public static Charset of(Path file, @Nullable String declared) throws IOException {
        return detect(TikaInputStream.get(file), declared);
    }

    private static Charset detect(TikaInputStream in, @Nullable String declared) throws IOException {
        try (in) {
            var metadata = new Metadata();
            metadata.set(HttpHeaders.CONTENT_ENCODING, declared);
            return DETECTOR.detect(in, metadata, new ParseContext()).getFirst().getDecodeAs();
        }
    }
}
