package io.claudeflow.swarm.documents;

import io.claudeflow.swarm.kit.error.SwarmException;
import io.claudeflow.swarm.kit.text.TextDecoder;
import io.claudeflow.swarm.workspace.files.FileVersion;
import java.io.IOException;
import java.nio.charset.Charset;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Compares what a model gets of a file with what earlier releases have given it. An answer of release 0.4.0 holds only if that is the same. An answer
 * of release 0.5.0 or 0.6.0 is always reused, and is to check if it is not. Blocks.
 */
public final class EarlierReading {
    private static final Charset WINDOWS = Charset.forName("windows-1252");
    /** Release 0.6.0 has kept this warning with an answer. */
    private static final String READ_AS_WINDOWS = "was read as Windows-1252";
    private static final String GARBLED = "got text that was read in a wrong encoding";

    private EarlierReading() {}

    /** Whether some files of this type are read differently today. It needs no parser. */
    public static boolean mayDiffer(String name, FileVersion file, boolean takesPdf, boolean raw) {
        try {
            return switch (DocumentKind.of(name, file)) {
                case PLAIN -> false;
                case PICTURE -> DocumentKind.head(file).matches("(?s)(RIFF|II|MM).*");
                case PDF -> !takesPdf;
                case MARKUP -> !raw;
                case OFFICE -> true;
            };
        } catch (IOException unreadable) {
            return false;
        }
    }

    /** Whether a file that {@link #mayDiffer} may still be read as in release 0.4.0. It needs no parser. */
    public static boolean mayBeUnchanged(String name, FileVersion file) throws IOException {
        return !List.of(DocumentKind.PDF, DocumentKind.PICTURE).contains(DocumentKind.of(name, file));
    }

    /**
     * For a file that {@link #mayDiffer}, returns today's warnings if its text is the same. Empty: the model has to be asked again.
     *
     * @param wanted it throws CancellationException once this is false
     */
    public static Optional<List<String>> warningsIfUnchanged(String name, FileVersion file, BooleanSupplier wanted) {
        try {
            if (!mayBeUnchanged(name, file)) {
                return Optional.empty();
            }
            try (var result = Converted.of(new Conversion.Request(Conversion.Job.UNCHANGED_SECTIONS, name, List.of()),
                    file, wanted)) {
                return Optional.of(result.reply().warnings())
                        .filter(_ -> result.reply().sections().size() == 1);
            }
        } catch (IOException changedOrUnreadable) {
            return Optional.empty();
        }
    }

    /**
     * Whether release 0.5.0 may have given a model something else of the file. It needs no parser.
     *
     * @param context the size of the model's context in tokens; null: unknown
     */
    public static boolean mayHaveChanged(String name, FileVersion file, boolean takesPdf, boolean raw,
            @Nullable Integer context) {
        try {
            return switch (DocumentKind.of(name, file)) {
                case PLAIN -> !raw && EncodedFile.mayBeIn(file) || context != null && file.size() > context;
                case PICTURE -> false;
                case PDF, MARKUP, OFFICE -> mayDiffer(name, file, takesPdf, raw);
            };
        } catch (IOException unreadable) {
            return false;
        }
    }

    /** For a file that {@link #mayHaveChanged}, returns the warning for an answer of release 0.5.0. Empty: the model would get the same today. */
    public static Optional<String> warningIfChanged(String name, FileVersion file, @Nullable Integer context,
            BooleanSupplier wanted) {
        try (var result = Converted.of(new Conversion.Request(Conversion.Job.CHANGED_SECTIONS, name, List.of()), file,
                wanted)) {
            var effects = new ArrayList<>(result.reply().warnings());
            // That release has sent a text in one request if it had at most 2.4 bytes for each token of the context.
            if (context != null && result.textBytes() <= 2.4 * context && result.passages()
                    .stream()
                    .mapToLong(passage -> TokenEstimate.tokens(passage.text()))
                    .sum() > context) {
                effects.add("may not have got the beginning, if its server cuts long prompts as Ollama does");
            }
            return warning(effects);
        } catch (IOException unreadable) {
            return Optional.empty();
        }
    }

    /**
     * Returns the warning for an answer whose key has no {@link DocumentReader#textDigest}, although the file has one today. Empty: release 0.6.0 has
     * given the model the same text.
     *
     * @param keptWarnings those of that answer
     */
    public static Optional<String> warningIfMisread(String name, FileVersion file, DocumentReader.Options options,
            List<String> keptWarnings, BooleanSupplier wanted) {
        boolean wasWindows = keptWarnings.stream().anyMatch(warning -> warning.contains(READ_AS_WINDOWS));
        try {
            if (DocumentReader.isPlain(DocumentKind.of(name, file), file, options)) {
                var text = PlainText.read(name, file, _ -> {});
                // That release read a text as UTF-16 if one of its first two bytes was 0.
                boolean wasUtf16 = DocumentKind.head(file).matches("(?s).?\\x00.*");
                return warning(wasUtf16 || text.equals(unicodeOrWindows(file.bytes())) ? List.of() : List.of(GARBLED));
            }
            try (var result = Converted.of(new Conversion.Request(Conversion.Job.MISREAD_SECTIONS, name, List.of()),
                    file, wanted)) {
                var effects = new ArrayList<>(result.reply().warnings());
                if (wasWindows && result.passages()
                        .stream()
                        .anyMatch(passage -> !WINDOWS.newEncoder().canEncode(passage.text()))) {
                    effects.add(GARBLED);
                }
                return warning(effects);
            }
        } catch (IOException unreadable) {
            return warning(List.of("got a file that cannot be read today"));
        }
    }

    private static String unicodeOrWindows(byte[] saved) {
        try {
            return TextDecoder.read(saved);
        } catch (SwarmException notUnicode) {
            return new String(saved, WINDOWS);
        }
    }

    private static Optional<String> warning(List<String> effects) {
        return effects.isEmpty()
                ? Optional.empty()
                : Optional.of("this answer was kept by an earlier release, in which the model "
                        + String.join(", and ", effects) + "; swarm task retry --item pays for a new one");
    }
}
