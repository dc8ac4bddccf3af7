package io.claudeflow.swarm.documents.convert;

import io.claudeflow.swarm.documents.Conversion;
import io.claudeflow.swarm.documents.Document;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;

/** Carries out one request, and turns whatever a library throws into a sentence. */
final class Converter {
    private static final int MAX_CAUSE_CHARS = 200;

    private Converter() {}

    static Conversion.Reply run(Conversion.Request request, Path folder) {
        var input = folder.resolve(Conversion.INPUT);
        var output = folder.resolve(Conversion.OUTPUT);
        var warnings = new ArrayList<String>();
        try {
            return switch (request.job()) {
                case MARKDOWN -> text(OfficeText.read(request.name(), input, warnings::add), output, warnings);
                case PDF_TEXT -> text(PdfText.read(input, warnings::add), output, warnings);
                case PDF_CHECK -> new Conversion.Reply(null, Document.PDF, PdfFiles.countPages(input), warnings);
                case PDF_PAGES -> {
                    PdfFiles.copyPages(input, request.fromPage(), request.toPage(), output);
                    yield new Conversion.Reply(null, Document.PDF, request.toPage() - request.fromPage(), warnings);
                }
                case PICTURE -> new Conversion.Reply(null, Pictures.prepare(input, output, warnings::add), 1, warnings);
            };
        } catch (IOException | RuntimeException | StackOverflowError | LinkageError e) {
            return Conversion.Reply.failed(request.name() + " " + explain(e));
        }
    }

    private static Conversion.Reply text(String text, Path output, List<String> warnings) throws IOException {
        Files.write(output, text.getBytes(StandardCharsets.UTF_8));
        return new Conversion.Reply(null, Conversion.TEXT, 0, warnings);
    }

    private static String explain(Throwable failure) {
        var causes = Stream.iterate(failure, Objects::nonNull, Throwable::getCause).limit(10).toList();
        var detail = Objects
                .requireNonNullElse(causes.getLast().getMessage(), causes.getLast().getClass().getSimpleName())
                .replaceAll("\\s+", " ");
        return causes.stream()
                .filter(UnreadableException.class::isInstance)
                .map(known -> String.valueOf(known.getMessage()))
                .findFirst()
                .orElse((detail.contains("No space left") ? "was not read: " : "is damaged: ")
                        + detail.substring(0, Math.min(MAX_CAUSE_CHARS, detail.length())));
    }
}
