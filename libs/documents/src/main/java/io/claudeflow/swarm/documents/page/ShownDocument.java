package io.claudeflow.swarm.documents.page;

import io.claudeflow.swarm.documents.Conversion;
import io.claudeflow.swarm.documents.Converted;
import io.claudeflow.swarm.documents.DocumentImage;
import io.claudeflow.swarm.documents.DocumentKind;
import io.claudeflow.swarm.documents.PictureKind;
import io.claudeflow.swarm.kit.bus.Json;
import io.claudeflow.swarm.workspace.files.FileVersion;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Objects;

/**
 * An item's file, or one file inside it, as a person sees it: as pages if it is a PDF or a picture, and else as text. Any thread may use it. Its methods
 * block, and throw IOException with a sentence that names the file and the cause, or CancellationException if the thread is interrupted.
 */
public final class ShownDocument {
    /** An attachment is kept in the heap while it is shown. */
    private static final int MAX_ATTACHMENT_BYTES = 64 << 20;

    private final String name;
    private final String attachment;
    private final FileVersion file;
    private final int pages;
    private final String text;

    private ShownDocument(String name, String attachment, FileVersion file, int pages, String text) {
        this.name = name;
        this.attachment = attachment;
        this.file = file;
        this.pages = pages;
        this.text = text;
    }

    /**
     * @param name that of the item's file
     * @param attachment the {@link io.claudeflow.swarm.documents.source.Place#file} of a file inside it; empty: the item's file itself
     */
    public static ShownDocument open(String name, FileVersion file, String attachment) throws IOException {
        var kind = DocumentKind.of(name, file);
        if (attachment.isEmpty() && (kind == DocumentKind.PDF || kind == DocumentKind.PICTURE)) {
            return withPages(name, "", file);
        }
        try (var all = convert(new Conversion.Request(Conversion.Job.SHOWN_FILES, name, List.of()), file)) {
            var section = all.reply().sections().stream().filter(one -> one.file().equals(attachment)).findFirst();
            if (section.isEmpty() && attachment.isEmpty()) {
                // A zip file has no text of its own.
                return new ShownDocument(name, "", file, 0, all.text(_ -> true));
            }
            var found = section.orElseThrow(() -> new IOException(name + " has no readable file " + attachment));
            var source = found.source();
            if (source == null) {
                return new ShownDocument(name, attachment, file, 0, string(all.part(found.text())));
            } else if (source.length() > MAX_ATTACHMENT_BYTES) {
                throw new IOException(attachment + " has more than " + (MAX_ATTACHMENT_BYTES >> 20)
                        + " MiB, which is too large to be shown; open it in " + name);
            }
            return withPages(attachment, attachment, FileVersion.of(all.source(source).bytes()));
        }
    }

    private static ShownDocument withPages(String name, String attachment, FileVersion file) throws IOException {
        try (var counted = convert(new Conversion.Request(Conversion.Job.PAGE_COUNT, name, List.of()), file)) {
            return new ShownDocument(name, attachment, file, counted.reply().pages(), "");
        }
    }

    /** 0: the document has no pages, but a {@link #text}. */
    public int pages() {
        return pages;
    }

    /** The text in which the values were looked up. It is empty for a document with pages. */
    public String text() {
        return text;
    }

    /** Reads the words that the file has on a page, which is counted from 1. A scan has its words only {@link Page#with} its recognition. */
    public Page page(int number) throws IOException {
        if (number < 1 || number > pages) {
            throw new IOException(name + " has no page " + number);
        }
        boolean pdf = DocumentKind.of(name, file) == DocumentKind.PDF;
        var read = pdf ? pdfText(number) : new PageText("", List.of(), 0, PictureKind.SCAN);
        var image = read.picture() == null
                ? null
                : new DocumentImage(number - 1, attachment, pdf || pages > 1 ? number : 0,
                        Objects.requireNonNull(read.picture()), new DocumentImage.Source(name, file, null));
        return new Page(attachment, number, image, List.of(new TextLayer(read)), read.turn());
    }

    private PageText pdfText(int number) throws IOException {
        try (var read = convert(new Conversion.Request(Conversion.Job.PAGE_TEXT, name, List.of(number - 1)), file)) {
            return Json.read(string(read.file()), PageText.class);
        }
    }

    /** Draws a page of this document upright, and returns a JPEG that has nothing of the file but its pixels. */
    public byte[] picture(Page page) throws IOException {
        try (var drawn = convert(
                new Conversion.Request(Conversion.Job.SHOWN_PAGE, name, List.of(page.number() - 1), page.turn()),
                file)) {
            return drawn.file().bytes();
        }
    }

    private static Converted convert(Conversion.Request request, FileVersion file) throws IOException {
        return Converted.of(request, file, () -> true);
    }

    private static String string(FileVersion content) throws IOException {
        return new String(content.bytes(), StandardCharsets.UTF_8);
    }
}
