package io.claudeflow.swarm.documents;

import io.claudeflow.swarm.kit.text.TextDecoder;
import io.claudeflow.swarm.workspace.files.FileVersion;
import java.io.ByteArrayInputStream;
import java.io.Closeable;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Reads the document of one conversation, and holds its share of the {@link DocumentMemory} until it is closed. Its methods block, and throw
 * IOException with a sentence that names the file and the cause.
 */
public final class DocumentReader implements Closeable {
    private static final long MAX_FILE_BYTES = 256 << 20;
    private static final Pattern BINARY = Pattern.compile("[\\x00-\\x06]");
    /** The byte order mark that Windows writes at the start of a UTF-16 file. */
    private static final Pattern UTF_16_BOM = Pattern.compile("\\xFF\\xFE|\\xFE\\xFF");

    private final BooleanSupplier wanted;
    private final Consumer<String> warnings;
    /** The result of the last conversion. It has no name on the disk, so that it is gone when the agent is killed. */
    private @Nullable RandomAccessFile converted;
    private DocumentMemory.Reservation reservation = DocumentMemory.Reservation.NONE;

    /**
     * @param takesPdf whether the model gets a PDF itself, and not only its text
     * @param raw whether HTML, RTF and mail reach the model unchanged
     * @param otherBytes the size of the prompt without the document
     */
    public record Options(boolean takesPdf, boolean raw, long otherBytes) {}

    private record Converted(Conversion.Reply reply, FileVersion file) {}

    public DocumentReader(BooleanSupplier wanted, Consumer<String> warnings) {
        this.wanted = wanted;
        this.warnings = warnings;
    }

    public Document read(String name, FileVersion file, Options options) throws IOException {
        var kind = DocumentKind.of(name, file);
        if (kind == DocumentKind.PLAIN || kind == DocumentKind.MARKUP && options.raw()) {
            return new Document.Text(plainText(name, file, options));
        }
        if (file.size() > MAX_FILE_BYTES) {
            throw new IOException(name + " has more than " + (MAX_FILE_BYTES >> 20)
                    + " MiB; split it, or let the model read it with --tool shell");
        }
        var result = convert(new Conversion.Request(switch (kind) {
            case PDF -> options.takesPdf() ? Conversion.Job.PDF_CHECK : Conversion.Job.PDF_TEXT;
            case PICTURE -> Conversion.Job.PICTURE;
            default -> Conversion.Job.MARKDOWN;
        }, name), file);
        if (result.reply().mediaType().equals(Conversion.TEXT)) {
            reserve(result.file().size() + options.otherBytes());
            return new Document.Text(new String(result.file().bytes(), StandardCharsets.UTF_8));
        }
        return new Document.Attachment(name.substring(name.lastIndexOf('/') + 1), result.reply().mediaType(),
                result.file(),
                "attachment-" + file.digest(), result.reply().pages());
    }

    /** Extracts a range of pages from a PDF that {@link #read} has returned. Pages count from 0. The result can be sent only until the next call. */
    public Document.Attachment pages(Document.Attachment pdf, int from, int to) throws IOException {
        return new Document.Attachment(pdf.name(), pdf.mediaType(),
                convert(new Conversion.Request(Conversion.Job.PDF_PAGES, pdf.name(), from, to), pdf.file()).file(),
                pdf.placeholder(), to - from);
    }

    /**
     * Waits until the document memory has room for a prompt of that size. Do not call it for a prompt with an attachment, because each request with
     * such a prompt waits for room itself.
     */
    public void reserve(long bytes) {
        release();
        reservation = DocumentMemory.reserveText(bytes, wanted);
    }

    private void release() {
        reservation.release();
        reservation = DocumentMemory.Reservation.NONE;
    }

    private String plainText(String name, FileVersion file, Options options) throws IOException {
        var unknownFormatMessage = name
                + " is neither text, a PDF, a picture, nor a file of an office program; convert it, or let the model read it with --tool shell";
        if (file.size() > Conversion.MAX_TEXT_CHARS) {
            var head = DocumentKind.head(file);
            throw new IOException(BINARY.matcher(head).find() && !UTF_16_BOM.matcher(head).lookingAt()
                    ? unknownFormatMessage
                    : name + " " + Conversion.TOO_MUCH_TEXT);
        }
        reserve(file.size() + options.otherBytes());
        var decoded = TextDecoder.readAny(file.bytes());
        if (BINARY.matcher(decoded.text()).find()) {
            throw new IOException(unknownFormatMessage);
        }
        if (decoded.guessed()) {
            warnings.accept("the file is not Unicode, and was read as Windows-1252");
        }
        return decoded.text();
    }

    private Converted convert(Conversion.Request request, FileVersion file) throws IOException {
        var result = Converters.use(wanted, process -> {
            var reply = process.convert(request, file, wanted);
            return new Converted(reply, Files.exists(process.output()) ? openAndUnlink(process.output()) : file);
        });
        var error = result.reply().error();
        if (error != null) {
            throw new IOException(error);
        }
        result.reply().warnings().forEach(warnings);
        return result;
    }

    private FileVersion openAndUnlink(Path output) throws IOException {
        closeFile();
        var opened = new RandomAccessFile(output.toFile(), "r");
        converted = opened;
        Files.delete(output);
        return new FileVersion(FileVersion.Mode.PLAIN, opened.length(), () -> {
            var bytes = new byte[Math.toIntExact(opened.length())];
            opened.seek(0);
            opened.readFully(bytes);
            return new ByteArrayInputStream(bytes);
        });
    }

    private void closeFile() throws IOException {
        if (converted != null) {
            converted.close();
        }
    }

    @Override
    public void close() throws IOException {
        release();
        closeFile();
    }
}
