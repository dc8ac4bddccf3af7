package io.claudeflow.swarm.documents;

import io.claudeflow.swarm.workspace.files.FileVersion;
import java.io.ByteArrayOutputStream;
import java.io.Closeable;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** The result of one conversion. One thread may use it, but any thread may read the files that it has returned. */
public final class Converted implements Closeable {
    private final Conversion.Reply reply;
    private final FileVersion input;
    private final @Nullable ConvertedBytes output;
    /** For a kept reading, which has only the texts: the conversion that gives the files inside the input. */
    private final @Nullable Deferred whole;

    /** A conversion that runs when its result is first needed. */
    private static final class Deferred {
        private final Conversion.Request request;
        private final FileVersion file;
        private final BooleanSupplier wanted;
        private final ReentrantLock lock = new ReentrantLock();
        private volatile @Nullable Converted result;
        private volatile boolean closed;

        Deferred(Conversion.Request request, FileVersion file, BooleanSupplier wanted) {
            this.request = request;
            this.file = file;
            this.wanted = wanted;
        }

        Converted get() throws IOException {
            lock.lock();
            try {
                var known = result;
                if (known == null) {
                    known = of(request, file, () -> !closed && wanted.getAsBoolean());
                    result = known;
                }
                if (closed) {
                    known.close();
                }
                return known;
            } finally {
                lock.unlock();
            }
        }

        void close() throws IOException {
            closed = true;
            var known = result;
            if (known != null) {
                known.close();
            }
        }
    }

    private Converted(Conversion.Reply reply, FileVersion input, @Nullable ConvertedBytes output,
            @Nullable Deferred whole) {
        this.reply = reply;
        this.input = input;
        this.output = output;
        this.whole = whole;
    }

    /** Blocks. Throws IOException with a sentence that names the file and the cause. */
    public static Converted of(Conversion.Request request, FileVersion file, BooleanSupplier wanted)
            throws IOException {
        if (file.size() > Conversion.MAX_FILE_BYTES) {
            throw new IOException(request.name() + " " + Conversion.TOO_LARGE);
        }
        var result = Converters.use(wanted, process -> {
            var reply = process.convert(request, file, wanted);
            return new Converted(reply, file,
                    Files.exists(process.output()) ? ConvertedBytes.take(process.output()) : null, null);
        });
        if (result.reply.error() != null) {
            result.close();
            throw new IOException(result.reply.error());
        }
        // These jobs come before the first request for an item. The others serve a person or a running conversation.
        if ((request.job() == Conversion.Job.SECTIONS || request.job() == Conversion.Job.PDF_CHECK)
                && wanted.getAsBoolean()) {
            Converters.awaitGroup();
        }
        return result;
    }

    /** Restores the result of a request. A converter is needed only if a picture of an attached file is read. */
    static Converted of(KeptReadings.Reading kept, Conversion.Request request, FileVersion file, BooleanSupplier wanted)
            throws IOException {
        return new Converted(Conversion.Reply.of("", kept.sections(), kept.warnings()), file,
                ConvertedBytes.of(kept.text().getBytes(StandardCharsets.UTF_8)), new Deferred(request, file, wanted));
    }

    /** Returns what is kept of this result. */
    KeptReadings.Reading reading() throws IOException {
        var text = new ByteArrayOutputStream();
        var sections = new ArrayList<Conversion.Section>();
        for (var section : reply.sections()) {
            sections.add(new Conversion.Section(section.file(), section.page(),
                    new Conversion.Span(text.size(), section.text().length()), section.picture(), section.source(),
                    section.inset()));
            part(section.text()).copyTo(text);
        }
        return new KeptReadings.Reading(sections, reply.warnings(), text.toString(StandardCharsets.UTF_8));
    }

    public Conversion.Reply reply() {
        return reply;
    }

    /** The input, if that could be used as it is. */
    public FileVersion file() {
        return output == null ? input : output.whole();
    }

    /** Returns the text of a section. */
    public FileVersion part(Conversion.Span span) {
        return Objects.requireNonNull(output).part(span);
    }

    /** Returns the {@link Conversion.Section#source} of a section, or that of its inset. */
    public FileVersion source(Conversion.Span span) {
        if (span.equals(Conversion.Span.WHOLE_INPUT)) {
            return input;
        }
        var deferred = whole;
        return deferred == null
                ? part(span)
                : new FileVersion(FileVersion.Mode.PLAIN, span.length(),
                        () -> deferred.get().part(span).content().open());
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
                        _ -> new DocumentImage.Source(section.file().isEmpty() ? name : section.file(), source(span),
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
        if (whole != null) {
            whole.close();
        }
    }
}
