package io.claudeflow.swarm.documents;

import io.claudeflow.swarm.workspace.files.FileVersion;
import java.io.Closeable;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Objects;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** The result of one conversion. Its file has no name on the disk, so that it is gone when the agent is killed. One thread. */
public final class Converted implements Closeable {
    private final Conversion.Reply reply;
    private final FileVersion input;
    private final @Nullable RandomAccessFile output;

    private Converted(Conversion.Reply reply, FileVersion input, Path written) throws IOException {
        this.reply = reply;
        this.input = input;
        output = reply.error() == null && Files.exists(written) ? new RandomAccessFile(written.toFile(), "r") : null;
        Files.deleteIfExists(written);
    }

    /** Blocks. Throws IOException with a sentence that names the file and the cause. */
    public static Converted of(Conversion.Request request, FileVersion file, BooleanSupplier wanted)
            throws IOException {
        if (file.size() > Conversion.MAX_FILE_BYTES) {
            throw new IOException(request.name() + " " + Conversion.TOO_LARGE);
        }
        var result = Converters.use(wanted,
                process -> new Converted(process.convert(request, file, wanted), file, process.output()));
        if (result.reply.error() != null) {
            throw new IOException(result.reply.error());
        }
        return result;
    }

    public Conversion.Reply reply() {
        return reply;
    }

    /** The input, if that could be used as it is. */
    public FileVersion file() throws IOException {
        return output == null ? input : part(new Conversion.Span(0, output.length()));
    }

    public FileVersion part(Conversion.Span span) {
        return FileVersion.of(Objects.requireNonNull(output).getChannel(), span.offset(), span.length());
    }

    long textBytes() {
        return reply.sections().stream().mapToLong(section -> section.text().length()).sum();
    }

    List<Passage> passages() throws IOException {
        var passages = new ArrayList<Passage>();
        for (var section : reply.sections()) {
            passages.add(new Passage(section.file(), section.page(),
                    new String(part(section.text()).bytes(), StandardCharsets.UTF_8), section.picture()));
        }
        return passages;
    }

    /** @param name that of the item's own file */
    List<DocumentImage> pictures(String name) {
        var sources = new HashMap<Conversion.Span, DocumentImage.Source>();
        var pictures = new ArrayList<DocumentImage>();
        for (int at = 0; at < reply.sections().size(); at++) {
            var section = reply.sections().get(at);
            var inset = section.inset();
            var span = inset == null ? section.source() : inset.source();
            if (span != null) {
                var kind = inset != null ? inset.kind() : section.picture() ? PictureKind.SCAN : PictureKind.BACKGROUND;
                pictures.add(new DocumentImage(at, section.file(), section.page(), kind, sources.computeIfAbsent(span,
                        _ -> new DocumentImage.Source(section.file().isEmpty() ? name : section.file(), part(span),
                                null))));
            }
        }
        return pictures;
    }

    /** The sections as a model gets them, with a line that names each file and each page. */
    List<Document.Page> pages() throws IOException {
        return pages(passages(), _ -> true);
    }

    /** Returns the text that a model gets of some of the sections. */
    public String text(Predicate<Passage> included) throws IOException {
        return text(passages(), included);
    }

    /** @param passages those of this conversion, in which recognised text may have taken the place of pictures */
    String text(List<Passage> passages, Predicate<Passage> included) {
        return pages(passages, included).stream().map(Document.Page::text).collect(Collectors.joining());
    }

    private List<Document.Page> pages(List<Passage> passages, Predicate<Passage> included) {
        var pages = new ArrayList<Document.Page>();
        for (int at = 0; at < passages.size(); at++) {
            var passage = passages.get(at);
            if (!included.test(passage)) {
                continue;
            }
            var source = reply.sections().get(at).source();
            var picture = source == null || passage.recognized()
                    ? null
                    : new Document.Image(passage.file(), passage.page(), source);
            boolean numbered = passage.page() > 1 || at + 1 < passages.size() && passages.get(at + 1).page() > 1;
            var heading = (passage.file().isEmpty() || passage.page() > 1 ? "" : "# File: " + passage.file() + "\n\n")
                    + (picture != null
                            ? "[See the attached picture of " + picture.label() + ".]\n"
                            : numbered ? "[Page " + passage.page() + "]\n" : "");
            pages.add(new Document.Page((at == 0 ? "" : "\n\n") + heading + InvoiceData.forModel(passage), picture,
                    !passage.picture() && !passage.text().isBlank()));
        }
        return pages;
    }

    @Override
    public void close() throws IOException {
        if (output != null) {
            output.close();
        }
    }
}
