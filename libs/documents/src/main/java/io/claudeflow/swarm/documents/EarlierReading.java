package io.claudeflow.swarm.documents;

import io.claudeflow.swarm.workspace.files.FileVersion;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;

/** Decides whether an answer that release 0.4.0 has kept still holds for a file, because a model would get the same of it today. Blocks. */
public final class EarlierReading {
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

    /**
     * For a file that {@link #mayDiffer}, returns today's warnings if its text is the same. Empty: the model has to be asked again.
     *
     * @param wanted it throws CancellationException once this is false
     */
    public static Optional<List<String>> warningsIfUnchanged(String name, FileVersion file, BooleanSupplier wanted) {
        try {
            if (List.of(DocumentKind.PDF, DocumentKind.PICTURE).contains(DocumentKind.of(name, file))) {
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
}
