package io.claudeflow.swarm.documents.text;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.tika.detect.DefaultEncodingDetector;
import org.apache.tika.detect.EncodingDetector;
import org.apache.tika.io.TikaInputStream;
import org.apache.tika.metadata.HttpHeaders;
import org.apache.tika.metadata.Metadata;
import org.apache.tika.parser.ParseContext;
import org.apache.tika.utils.CharsetUtils;
import org.jspecify.annotations.Nullable;

/** Asks Tika for the encoding of a text. Tika weighs a byte order mark, a declared encoding and the bytes themselves. */
public final class Encodings {
    /** The end of the warning for a text that may be garbled. It is kept with an answer. */
    public static final String UNCERTAIN = ", but fits other encodings too, so special characters may be wrong; save it as UTF-8";
    /** Tika looks at this much of a file. */
    private static final int EXAMINED_BYTES = 16 << 20;
    private static final EncodingDetector DETECTOR = new DefaultEncodingDetector();
    /** One special character fits many encodings. Unless this one is declared, Tika reads Tromsø as Tromsų. */
    private static final Charset USUAL = Charset.forName("windows-1252");
    /** So few different special characters are no proof of another encoding. */
    private static final int FEW_CHARACTERS = 3;
    private static final Pattern NAMED = Pattern.compile("(?i)(?:charset|encoding)=[\"']?([\\w-]+)");

    private Encodings() {}

    /** The text keeps its byte order mark. */
    public static String decode(byte[] saved) {
        return decode(saved, null, _ -> {});
    }

    /**
     * @param declared the encoding that the header of a mail names; null: none
     * @param warnings is told if the bytes also fit another encoding
     */
    public static String decode(byte[] saved, @Nullable String declared, Consumer<String> warnings) {
        return new String(saved, of(saved, declared, warnings));
    }

    /** For the names in a zip file, which hardly ever have Windows-1252. */
    public static Charset of(byte[] names) {
        return detect(names, null);
    }

    /** A file may begin with more ASCII than is examined, and its rest is then most likely UTF-8. */
    public static Charset of(Path file, Consumer<String> warnings) throws IOException {
        try (var in = Files.newInputStream(file)) {
            return of(in.readNBytes(EXAMINED_BYTES), Files.size(file) > EXAMINED_BYTES ? "UTF-8" : null, warnings);
        }
    }

    /** Tika would let the usual encoding outweigh even a byte order mark, so it hears of that encoding only for a text that is not Unicode. */
    private static Charset of(byte[] saved, @Nullable String declared, Consumer<String> warnings) {
        var plain = detect(saved, declared);
        var text = new String(saved, plain);
        if (plain.name().startsWith("UTF") && !text.contains("\uFFFD") || special(text).findAny().isEmpty()
                || isNamed(saved, text, declared)) {
            return plain;
        }
        var charset = detect(saved, USUAL.name());
        if (!text.equals(new String(saved, charset))
                || special(text).distinct().count() <= FEW_CHARACTERS && !text.equals(new String(saved, USUAL))) {
            warnings.accept("the text was read as " + charset.name() + UNCERTAIN);
        }
        return charset;
    }

    /** Whether the mail, or the head of an HTML or XML file, names an encoding that gives this text. */
    private static boolean isNamed(byte[] saved, String text, @Nullable String declared) {
        return Stream
                .concat(Stream.ofNullable(declared), NAMED.matcher(text).results().limit(1).map(one -> one.group(1)))
                .filter(CharsetUtils::isSupported)
                .anyMatch(name -> text.equals(new String(saved, CharsetUtils.forName(name))));
    }

    private static IntStream special(String text) {
        return text.chars().filter(one -> one > Byte.MAX_VALUE);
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
