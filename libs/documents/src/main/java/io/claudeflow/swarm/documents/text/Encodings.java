package io.claudeflow.swarm.documents.text;

import java.io.BufferedInputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.tika.detect.BOMDetector;
import org.apache.tika.detect.CompositeEncodingDetector;
import org.apache.tika.detect.DefaultEncodingDetector;
import org.apache.tika.detect.EncodingDetector;
import org.apache.tika.detect.EncodingDetectorContext;
import org.apache.tika.detect.EncodingResult;
import org.apache.tika.detect.EncodingResult.ResultType;
import org.apache.tika.io.TikaInputStream;
import org.apache.tika.metadata.HttpHeaders;
import org.apache.tika.metadata.Metadata;
import org.apache.tika.parser.ParseContext;
import org.jspecify.annotations.Nullable;

/**
 * Finds the encoding of a text. Valid UTF-8 that declares nothing else is taken as it is, because Tika takes long to start. For any other text, Tika
 * weighs a byte order mark, a declared encoding and the bytes themselves.
 */
public final class Encodings {
    /** The end of the warning for a text that may be garbled. It is kept with an answer. */
    public static final String UNCERTAIN = ", but fits other encodings too, so special characters may be wrong; save it as UTF-8";
    /** Tika looks at this much of a file. */
    private static final int EXAMINED_BYTES = 16 << 20;
    private static final int BLOCK_BYTES = 8 << 10;
    private static final byte ESCAPE = 0x1B;
    /** An HTML file declares its encoding within this many bytes. */
    private static final int DECLARING_BYTES = 64 << 10;
    /** These are for a text in lower case. A pattern that begins with a plain word is found several times as fast as any other. */
    private static final List<Pattern> OTHER_DECLARATIONS = Stream.of("charset", "encoding")
            .map(word -> Pattern.compile(word + "\\s*+=\\s*+[\"']?+(?!utf-?8)"))
            .toList();
    private static final Charset USUAL = Charset.forName("windows-1252");
    /** Fewer bytes outside ASCII are no proof of another encoding than the usual one. */
    private static final int CONVINCING_BYTES = 16;
    /** Tika's detectors read the declaration of an HTML file, but not that of an XML file. */
    private static final Pattern XML_DECLARATION = Pattern.compile("<\\?xml[^>]*encoding=[\"']([\\w-]+)");

    private Encodings() {}

    /** Is created when it is first needed. */
    private static final class Tika {
        static final CompositeEncodingDetector DETECTOR = new DefaultEncodingDetector();
    }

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
        return detect(Tika.DETECTOR, names, null);
    }

    /** ASCII says nothing about the encoding, so the examined part begins where the file first has something else. */
    public static Charset of(Path file, Consumer<String> warnings) throws IOException {
        try (var in = new BufferedInputStream(Files.newInputStream(file))) {
            byte[] block;
            do {
                in.mark(BLOCK_BYTES);
                block = in.readNBytes(BLOCK_BYTES);
            } while (block.length == BLOCK_BYTES && isAscii(block));
            in.reset();
            return of(in.readNBytes(EXAMINED_BYTES), null, warnings);
        }
    }

    /** UTF-16 has zero bytes, and ISO-2022 has escapes. */
    private static boolean isAscii(byte[] block) {
        for (byte one : block) {
            if (one <= 0 || one == ESCAPE) {
                return false;
            }
        }
        return true;
    }

    private static boolean isPlainUtf8(byte[] saved) {
        if (isAscii(saved)) {
            return true;
        }
        var text = new String(saved, StandardCharsets.UTF_8);
        return text.indexOf('\uFFFD') < 0 && text.indexOf(0) < 0 && text.indexOf(ESCAPE) < 0
                && (text.indexOf('<') < 0 || !declaresOther(text));
    }

    private static boolean declaresOther(String text) {
        var head = text.substring(0, Math.min(text.length(), DECLARING_BYTES)).toLowerCase(Locale.ROOT);
        return OTHER_DECLARATIONS.stream().anyMatch(declaration -> declaration.matcher(head).find());
    }

    private static Charset of(byte[] saved, @Nullable String declared, Consumer<String> warnings) {
        if (declared == null && isPlainUtf8(saved)) {
            return StandardCharsets.UTF_8;
        }
        var usual = new UsualEncoding(new ArrayList<>());
        var detectors = new ArrayList<>(Tika.DETECTOR.getDetectors());
        detectors.add(usual);
        // A byte order mark decides alone, so that the other detectors then have no results.
        var chain = new CompositeEncodingDetector(List.of(new BOMDetector(), new CompositeEncodingDetector(detectors)));
        var detected = detect(chain, saved, declared == null ? declaredInXml(saved) : declared);
        var text = new String(saved, detected);
        var agreeing = usual.others()
                .stream()
                .filter(one -> text.equals(new String(saved, one.getDecodeAs())))
                .toList();
        // The examined part of a file may end in the middle of a character.
        boolean intact = text.lastIndexOf('\uFFFD', text.length() - 2) < 0;
        if (intact && (usual.others().isEmpty() || !agreeing.stream().allMatch(Encodings::isGuess))) {
            return detected;
        }
        // One special character fits many encodings. Tika would read Tromsø as Tromsų, and ¥1200 as •1200.
        var charset = text.length() == saved.length && special(saved).distinct().count() == 1 ? USUAL : detected;
        long evidence = special(saved).count();
        boolean unproven = evidence > 0 && evidence < CONVINCING_BYTES || !charset.equals(detected);
        if (!intact || agreeing.isEmpty() || unproven && !text.equals(new String(saved, USUAL))) {
            warnings.accept("the text was read as " + charset.name() + UNCERTAIN);
        }
        return charset;
    }

    /**
     * Follows Tika's own detectors, and declares Windows-1252 if these have only guessed. Tika then needs good evidence to choose another encoding.
     *
     * @param others receives the first choice of each other detector
     */
    private record UsualEncoding(List<EncodingResult> others) implements EncodingDetector {
        @Override
        public List<EncodingResult> detect(TikaInputStream in, Metadata metadata, ParseContext context) {
            context.get(EncodingDetectorContext.class)
                    .getResults()
                    .forEach(result -> others.add(result.getEncodingResults().getFirst()));
            return others.stream().allMatch(Encodings::isGuess)
                    ? List.of(new EncodingResult(USUAL, 1, USUAL.name(), ResultType.DECLARATIVE))
                    : List.of();
        }
    }

    private static boolean isGuess(EncodingResult result) {
        return result.getResultType() == ResultType.STATISTICAL;
    }

    private static @Nullable String declaredInXml(byte[] saved) {
        var found = XML_DECLARATION
                .matcher(new String(saved, 0, Math.min(saved.length, BLOCK_BYTES), StandardCharsets.ISO_8859_1));
        return found.find() ? found.group(1) : null;
    }

    private static IntStream special(byte[] saved) {
        return IntStream.range(0, saved.length).map(at -> saved[at]).filter(one -> one < 0);
    }

    private static Charset detect(EncodingDetector detector, byte[] saved, @Nullable String declared) {
        try (var in = TikaInputStream.get(saved)) {
            var metadata = new Metadata();
            metadata.set(HttpHeaders.CONTENT_ENCODING, declared);
            return detector.detect(in, metadata, new ParseContext()).getFirst().getDecodeAs();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
