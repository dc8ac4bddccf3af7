package io.claudeflow.swarm.documents.convert;

import io.claudeflow.swarm.documents.Conversion;
import io.claudeflow.swarm.documents.Document;
import io.claudeflow.swarm.documents.DocumentKind;
import io.claudeflow.swarm.kit.bus.Json;
import io.claudeflow.swarm.workspace.files.FileVersion;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;

/** Carries out one request, and turns whatever a library throws into a sentence. */
final class Converter {
    /** For A4, this is 144 pixels to the inch, and at Anthropic at most 2,700 tokens. */
    private static final double PAGE_PIXELS = 2e6;
    /** For A4, this is 227 pixels to the inch, so that print of 5 points is 16 pixels high. */
    private static final double FINE_PAGE_PIXELS = 5e6;
    /** For A4, this is 176 pixels to the inch, so that a person can read print of 5 points. */
    private static final double SHOWN_PAGE_PIXELS = 3e6;

    private Converter() {}

    static Conversion.Reply run(Conversion.Request request, Path folder) {
        var input = folder.resolve(Conversion.INPUT);
        var output = folder.resolve(Conversion.OUTPUT);
        var warnings = new ArrayList<String>();
        try {
            return switch (request.job()) {
                case SECTIONS, UNCHANGED_SECTIONS, CHANGED_SECTIONS, MISREAD_SECTIONS, SHOWN_FILES ->
                    readSections(request, folder);
                case PDF_CHECK -> PdfFiles.prepare(input, output);
                case PDF_PAGES -> {
                    PdfFiles.copyPages(input, request.pages().getFirst(), request.pages().getLast() + 1, output);
                    yield Conversion.Reply.of(Document.PDF, request.pages().size(), warnings);
                }
                case PAGE_PICTURES, FINE_PAGES, PAGES_WITHOUT_TEXT -> {
                    double pixels = request.job() == Conversion.Job.PAGE_PICTURES ? PAGE_PIXELS : FINE_PAGE_PIXELS;
                    try (var sections = new SectionWriter(output)) {
                        if (isPdf(request, input)) {
                            PdfFiles.render(input, request.pages(), pixels,
                                    request.job() != Conversion.Job.PAGES_WITHOUT_TEXT, sections, warnings::add);
                        } else {
                            Pictures.render(input, request.pages(), pixels, sections, warnings::add);
                        }
                        yield Conversion.Reply.of("image/jpeg", sections.sections(), warnings);
                    }
                }
                case PICTURE -> Conversion.Reply.of(Pictures.prepare(input, output, warnings::add),
                        Pictures.pages(input), warnings);
                case PAGE_COUNT -> Conversion.Reply.of("",
                        isPdf(request, input) ? PdfFiles.pages(input) : Pictures.pages(input), warnings);
                case PAGE_TEXT -> {
                    Files.writeString(output, Json.write(PdfFiles.text(input, request.pages().getFirst())));
                    yield Conversion.Reply.of("application/json", 1, warnings);
                }
                case SHOWN_PAGE -> {
                    int index = request.pages().getFirst();
                    Files.write(output,
                            isPdf(request, input)
                                    ? PdfFiles.draw(input, index, SHOWN_PAGE_PIXELS, request.turn())
                                    : Pictures.draw(input, index, SHOWN_PAGE_PIXELS, request.turn()));
                    yield Conversion.Reply.of("image/jpeg", 1, warnings);
                }
            };
        } catch (IOException | RuntimeException | StackOverflowError | LinkageError e) {
            return Conversion.Reply.failed(UnreadableException.explain(request.name(), e));
        }
    }

    private static boolean isPdf(Conversion.Request request, Path input) throws IOException {
        return DocumentKind.of(request.name(), FileVersion.of(input)) == DocumentKind.PDF;
    }

    private static Conversion.Reply readSections(Conversion.Request request, Path folder) throws IOException {
        var input = folder.resolve(Conversion.INPUT);
        boolean onlyUnchanged = request.job() == Conversion.Job.UNCHANGED_SECTIONS;
        // Reading may rewrite the input, so this comes first.
        if (onlyUnchanged && NumbersAndCharts.occurIn(request.name(), input)) {
            return Conversion.Reply.failed(request.name() + " has numbered paragraphs or charts");
        }
        try (var sections = new SectionWriter(folder.resolve(Conversion.OUTPUT))) {
            var misreadings = request.job() == Conversion.Job.MISREAD_SECTIONS ? new Misreadings() : null;
            var content = new ItemContent(folder, sections, misreadings,
                    request.job() == Conversion.Job.SHOWN_FILES);
            var warnings = content.read(request.name(), input);
            if (onlyUnchanged && content.showsFormulas()) {
                return Conversion.Reply.failed(request.name() + " has formulas without results");
            } else if (misreadings != null) {
                warnings = misreadings.effects(content.changes());
            } else if (request.job() == Conversion.Job.CHANGED_SECTIONS) {
                warnings = content.changes().stream().map(change -> change.effect).toList();
            }
            return Conversion.Reply.of("", sections.sections(), warnings);
        }
    }
}
