package io.claudeflow.swarm.documents;

import io.claudeflow.swarm.kit.text.Sha256;
import io.claudeflow.swarm.workspace.files.FileVersion;
import java.io.Closeable;
import java.io.EOFException;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Reads the document of one conversation, and holds its share of the {@link DocumentMemory} until it is closed. Its methods block, and throw
 * IOException with a sentence that names the file and the cause.
 */
public final class DocumentReader implements Closeable {
    private final BooleanSupplier wanted;
    private final Consumer<String> warnings;
    /** The conversions of the whole document, so that none is done twice. */
    private final Map<Input, Converted> conversions = new HashMap<>();
    /** A file that cannot be read is not tried again either, because that may have taken minutes. */
    private final Map<Input, IOException> failures = new HashMap<>();
    /** The conversion that has the sources of the document's pictures. */
    private @Nullable Converted illustrated;
    /** The conversions for the current request. */
    private final List<Converted> parts = new ArrayList<>();
    private KeptReadings kept = KeptReadings.NONE;
    private DocumentMemory.Reservation reservation = DocumentMemory.Reservation.NONE;

    /**
     * @param takesPdf whether the model gets a PDF itself, and not only its text
     * @param raw whether HTML, RTF, mail, and text with files in Base64 reach the model unchanged
     * @param otherBytes the size of the prompt without the document
     */
    public record Options(boolean takesPdf, boolean raw, long otherBytes) {}

    private record Input(Conversion.Request request, FileVersion file) {}

    public DocumentReader(BooleanSupplier wanted, Consumer<String> warnings) {
        this.wanted = wanted;
        this.warnings = warnings;
    }

    /** Lets it take the texts of files from a store, and add new ones to that store. */
    public void keepIn(KeptReadings store) {
        kept = store;
    }

    public Document read(String name, FileVersion file, Options options) throws IOException {
        var kind = DocumentKind.of(name, file);
        if (isPlain(kind, file, options)) {
            return new Document.Text(plainText(name, file, options, warnings));
        }
        var job = switch (kind) {
            case PDF -> options.takesPdf() ? Conversion.Job.PDF_CHECK : Conversion.Job.SECTIONS;
            case PICTURE -> convert(Conversion.Job.PICTURE, name, file).reply().pages() > 1
                    ? Conversion.Job.SECTIONS
                    : Conversion.Job.PICTURE;
            default -> Conversion.Job.SECTIONS;
        };
        var result = convert(job, name, file);
        result.reply().warnings().forEach(warnings);
        var shortName = name.substring(name.lastIndexOf('/') + 1);
        if (job != Conversion.Job.SECTIONS) {
            var whole = new Document.Attachment(shortName, result.reply().mediaType(), result.file(),
                    "attachment-" + file.digest(), result.reply().pages());
            return result.reply().invoice() ? withInvoiceData(whole, name, file) : whole;
        }
        if (result.reply().sections().stream().allMatch(section -> section.source() == null)) {
            reserve(result.textBytes() + options.otherBytes());
            return new Document.Text(result.text(_ -> true));
        }
        release();
        reservation = DocumentMemory.reserveBesidePictures(result.textBytes() + options.otherBytes(), wanted);
        illustrated = result;
        return new Document.Pages(shortName, file.digest(), result.pages());
    }

    /** Providers do not read the files that are attached to a PDF. */
    private Document.Attachment withInvoiceData(Document.Attachment pdf, String name, FileVersion file) {
        try {
            return new Document.Attachment(pdf.name(),
                    pdf.text() + convert(Conversion.Job.SECTIONS, name, file).text(InvoiceData::isIn), pdf.media(),
                    pdf.pages(), pdf.optional());
        } catch (IOException onlyForTheProvider) {
            // The lookup reports that the item was not checked.
            return pdf;
        }
    }

    /**
     * The text in which values are looked up, also of a PDF that the provider gets itself. It reports only the warnings of {@link Gaps}, which
     * a kept answer may lack. Call it only when no further request follows, because it may hold the memory that a request would wait for.
     */
    public List<Passage> passages(String name, FileVersion file, Options options) throws IOException {
        var kind = DocumentKind.of(name, file);
        if (isSinglePicture(kind, file)) {
            return List.of(new Passage("", 0, "", true));
        } else if (isPlain(kind, file, options)) {
            return List.of(new Passage("", 0, plainText(name, file, options, warnings), false));
        }
        var result = convert(Conversion.Job.SECTIONS, name, file);
        reserveOnce(result.textBytes());
        var passages = result.passages();
        if (kind != DocumentKind.PDF || !options.takesPdf()) {
            result.reply().warnings().stream().filter(Gaps::isGap).forEach(warnings);
        } else if (passages.stream().anyMatch(passage -> !passage.file().isEmpty() && !InvoiceData.isIn(passage))) {
            warnings.accept(
                    Gaps.possible("the provider got the PDF itself, and may not have read the files attached to it"));
        }
        return passages;
    }

    /** Lists the pictures of the {@link #passages} whose text can be recognised. It renders nothing, and holds no memory. */
    public List<DocumentImage> pictures(String name, FileVersion file, Options options) throws IOException {
        var kind = DocumentKind.of(name, file);
        if (isSinglePicture(kind, file)) {
            var prepared = conversions
                    .get(new Input(new Conversion.Request(Conversion.Job.PICTURE, name, List.of()), file));
            return List.of(new DocumentImage(0, "", 0, PictureKind.SCAN,
                    new DocumentImage.Source(name, file, prepared == null ? null : prepared.file())));
        }
        return isPlain(kind, file, options) ? List.of() : convert(Conversion.Job.SECTIONS, name, file).pictures(name);
    }

    /**
     * Returns what a model that takes no pictures gets of a file with scans.
     *
     * @param passages the {@link #passages} of the file, with the recognised text in the place of its scans
     */
    public Document.Text asText(String name, FileVersion file, List<Passage> passages) throws IOException {
        if (isSinglePicture(DocumentKind.of(name, file), file)) {
            return new Document.Text(passages.getFirst().text());
        }
        return new Document.Text(convert(Conversion.Job.SECTIONS, name, file).text(passages, _ -> true));
    }

    /** Only a TIFF file can have several pages. */
    private static boolean isSinglePicture(DocumentKind kind, FileVersion file) throws IOException {
        return kind == DocumentKind.PICTURE && !DocumentKind.extension(DocumentKind.head(file)).equals("tif");
    }

    /**
     * Returns the SHA-256 of the text that a model gets of a file, apart from the width of its blanks. Empty: the model gets the file's own bytes. It
     * holds no memory afterwards. The data of an electronic invoice do not count, because the lookup compares any answer with them.
     */
    public String textDigest(String name, FileVersion file, Options options) throws IOException {
        var kind = DocumentKind.of(name, file);
        if (kind == DocumentKind.PICTURE || kind == DocumentKind.PDF && options.takesPdf()) {
            return "";
        }
        try {
            String text;
            if (isPlain(kind, file, options)) {
                text = plainText(name, file, options, _ -> {});
                if (Sha256.hex(text).equals(file.digest())) {
                    return "";
                }
            } else {
                var result = convert(Conversion.Job.SECTIONS, name, file);
                reserveOnce(result.textBytes());
                text = result.text(passage -> !InvoiceData.isIn(passage));
            }
            return Sha256.hex(withSingleBlanks(text));
        } finally {
            release();
        }
    }

    /** Does what {@code replaceAll("\\s+", " ")} does, in a tenth of the time. */
    static String withSingleBlanks(String text) {
        var letters = text.toCharArray();
        int length = 0;
        for (char letter : letters) {
            if (letter != ' ' && (letter < '\t' || letter > '\r')) {
                letters[length++] = letter;
            } else if (length == 0 || letters[length - 1] != ' ') {
                letters[length++] = ' ';
            }
        }
        return new String(letters, 0, length);
    }

    static boolean isPlain(DocumentKind kind, FileVersion file, Options options) throws IOException {
        return options.raw()
                ? kind == DocumentKind.PLAIN || kind == DocumentKind.MARKUP
                : kind == DocumentKind.PLAIN && !EncodedFile.mayBeIn(file);
    }

    private String plainText(String name, FileVersion file, Options options, Consumer<String> doubts)
            throws IOException {
        PlainText.checkSize(name, file);
        reserveOnce(file.size() + options.otherBytes());
        return PlainText.read(name, file, doubts);
    }

    /** Extracts a range of pages from a PDF that {@link #read} has returned. Pages count from 0. The result can be sent only until the next call. */
    public Document.Attachment pages(Document.Attachment pdf, int from, int to) throws IOException {
        closeAll(parts);
        var whole = pdf.media().getFirst();
        var part = convertPart(new Conversion.Request(Conversion.Job.PDF_PAGES, pdf.name(),
                IntStream.range(from, to).boxed().toList()), whole.file());
        return new Document.Attachment(pdf.name(), Document.PDF, part.file(), whole.placeholder(), to - from);
    }

    /** Renders pictures of the document that {@link #read} has returned. The result can be sent only until the next call. */
    public List<Document.Media> render(Document.Pages document, List<Document.Image> pictures) throws IOException {
        closeAll(parts);
        var media = new ArrayList<Document.Media>();
        for (var ofOneFile : pictures.stream()
                .collect(Collectors.groupingBy(Document.Image::source, LinkedHashMap::new, Collectors.toList()))
                .values()) {
            var first = ofOneFile.getFirst();
            boolean paged = first.page() > 0;
            var result = convertPart(
                    new Conversion.Request(paged ? Conversion.Job.PAGE_PICTURES : Conversion.Job.PICTURE,
                            first.file().isEmpty() ? document.name() : first.file(),
                            ofOneFile.stream().map(picture -> picture.page() - 1).toList()),
                    Objects.requireNonNull(illustrated).source(first.source()));
            result.reply()
                    .warnings()
                    .forEach(warning -> warnings
                            .accept(first.file().isEmpty() ? warning : first.file() + ": " + warning));
            for (int at = 0; at < ofOneFile.size(); at++) {
                media.add(new Document.Media(ofOneFile.get(at).label(), result.reply().mediaType(),
                        paged
                                ? result.part(Objects.requireNonNull(result.reply().sections().get(at).source()))
                                : result.file(),
                        "attachment-" + media.size() + "-" + document.digest()));
            }
        }
        return media;
    }

    /**
     * Waits until the document memory has room for a prompt of that size. Do not call it for a prompt with an attachment, because each request with
     * such a prompt waits for room itself.
     */
    public void reserve(long bytes) {
        release();
        reservation = DocumentMemory.reserveText(bytes, wanted);
    }

    /** A finished conversation keeps its share, and so does not queue behind those that have not begun. */
    private void reserveOnce(long bytes) {
        if (reservation.equals(DocumentMemory.Reservation.NONE)) {
            reserve(bytes);
        }
    }

    private void release() {
        reservation.release();
        reservation = DocumentMemory.Reservation.NONE;
    }

    private Converted convert(Conversion.Job job, String name, FileVersion file) throws IOException {
        var input = new Input(new Conversion.Request(job, name, List.of()), file);
        var result = conversions.get(input);
        if (result == null) {
            if (failures.containsKey(input)) {
                throw failures.get(input);
            }
            try {
                result = job == Conversion.Job.SECTIONS
                        ? readOnce(input.request(), file)
                        : Converted.of(input.request(), file, wanted);
            } catch (EOFException converterWasKilled) {
                throw converterWasKilled;
            } catch (IOException e) {
                failures.put(input, e);
                throw e;
            }
            conversions.put(input, result);
        }
        return result;
    }

    private Converted readOnce(Conversion.Request request, FileVersion file) throws IOException {
        // The name of any other file may decide how it is read, and may be part of a warning.
        var name = DocumentKind.of(request.name(), file) == DocumentKind.PDF ? "" : request.name();
        var known = file.size() > Conversion.MAX_FILE_BYTES
                ? Optional.<KeptReadings.Reading>empty()
                : kept.find(name, file);
        if (known.isPresent()) {
            return Converted.of(known.get(), request, file, wanted);
        }
        var result = Converted.of(request, file, wanted);
        try {
            if (!kept.equals(KeptReadings.NONE) && result.textBytes() <= KeptReadings.MAX_TEXT_BYTES) {
                kept.keep(name, file, result.reading());
            }
            return result;
        } catch (IOException | RuntimeException e) {
            result.close();
            throw e;
        }
    }

    private Converted convertPart(Conversion.Request request, FileVersion file) throws IOException {
        parts.add(Converted.of(request, file, wanted));
        return parts.getLast();
    }

    private static void closeAll(Collection<Converted> results) throws IOException {
        for (var result : results) {
            result.close();
        }
        results.clear();
    }

    @Override
    public void close() throws IOException {
        release();
        closeAll(parts);
        closeAll(conversions.values());
    }
}
