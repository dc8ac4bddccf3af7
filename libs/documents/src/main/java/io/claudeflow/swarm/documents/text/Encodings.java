package io.claudeflow.swarm.documents.text;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.regex.Pattern;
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
    private static final int EXAMINED_BYTES = 16 << 20;
    private static final EncodingDetector DETECTOR = new DefaultEncodingDetector();
    private static final Charset WINDOWS = Charset.forName("windows-1252");
    private static final String REPLACEMENT = "\uFFFD";
    private static final int FEW_CHARACTERS = 3;
    /**
     * What other encodings look like in Windows-1252: unused or rare characters, the currencies zł and Kč, two special characters in a row, or a symbol
     * inside a word.
     */
    private static final Pattern GARBLED = Pattern
            .compile("[\uFFFDŸ‚ƒ¤¯ðõýþÝÞ]|z³|Kè|\\P{ASCII}{2}|\\p{Alpha}[^\\p{ASCII}\\p{L}’´·–—\\h]\\p{Alpha}");
    private static final Pattern OTHER_ENCODING = Pattern
            .compile("(?i)(charset|encoding)=[\"']?+(?!utf-8|us-ascii|iso-8859-1\\b|windows-1252)");

    private Encodings() {}

    /** The text keeps its byte order mark. */
    public static String decode(byte[] saved) {
        return decode(saved, null);
    }

    /** @param declared the encoding that the header of a mail names; null: none */
    public static String decode(byte[] saved, @Nullable String declared) {
        return new String(saved, ofText(saved, declared));
    }

    /** For the names in a zip file, which hardly ever have Windows-1252. */
    public static Charset of(byte[] names) {
        return detect(names, null);
    }

    /** A file may begin with more ASCII than is examined, and its rest is then most likely UTF-8. */
    public static Charset of(Path file) throws IOException {
        try (var in = Files.newInputStream(file)) {
            return ofText(in.readNBytes(EXAMINED_BYTES), Files.size(file) > EXAMINED_BYTES ? "UTF-8" : null);
        }
    }

    /** One or two special characters fit many encodings, and Tika would read Tromsø as Tromsų. The most common encoding then decides. */
    private static Charset ofText(byte[] saved, @Nullable String declared) {
        var charset = detect(saved, declared);
        if (!hasSingleBytes(charset) && !new String(saved, charset).contains(REPLACEMENT)) {
            return charset;
        }
        var western = new String(saved, WINDOWS);
        boolean namesOther = OTHER_ENCODING.matcher(declared == null ? western : "charset=" + declared).find();
        return !namesOther && looksWestern(western) ? WINDOWS : charset;
    }

    private static boolean hasSingleBytes(Charset charset) {
        return charset.canEncode() && charset.newEncoder().maxBytesPerChar() == 1;
    }

    private static boolean looksWestern(String text) {
        return text.chars().filter(one -> one > Byte.MAX_VALUE).distinct().count() <= FEW_CHARACTERS
                && !GARBLED.matcher(text).find();
    }

    private static Charset detect(byte[] saved, @Nullable String declared) {
        try (var in = TikaInputStream.get(saved)) {
            var metadata = new Metadata();
            metadata.set(HttpHeaders.CONTENT_ENCODING, declared);
            return DETECTOR.detect(in, metadata, new ParseContext()).getFirst().getDecodeAs();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
