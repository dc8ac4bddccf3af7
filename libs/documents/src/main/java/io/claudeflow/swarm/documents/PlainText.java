package io.claudeflow.swarm.documents;

import io.claudeflow.swarm.documents.text.Encodings;
import io.claudeflow.swarm.workspace.files.FileVersion;
import java.io.IOException;
import java.util.function.Consumer;
import java.util.regex.Pattern;

/** Reads a file that no parser is needed for. */
public final class PlainText {
    static final int MAX_BYTES_WITH_FILES = 64 << 20;
    private static final Pattern BINARY = Pattern.compile("[\\x00-\\x06]");
    /** The byte order mark that Windows writes at the start of a UTF-16 file. */
    private static final Pattern UTF_16_BOM = Pattern.compile("\\xFF\\xFE|\\xFE\\xFF");
    private static final String UNKNOWN_FORMAT = " is neither text, a PDF, a picture, nor a file of an office program; convert it, or let the model read it with swarm task submit --tool shell";

    private PlainText() {}

    /** Throws IOException with a sentence that names the file and the cause. */
    public static String read(String name, FileVersion file, Consumer<String> warnings) throws IOException {
        checkSize(name, file);
        return decode(name, file, warnings);
    }

    /** The same for a text that may be longer than the limit, because the {@link EncodedFile}s are still to be taken out of it. */
    public static String readWithFiles(String name, FileVersion file, Consumer<String> warnings) throws IOException {
        if (file.size() > MAX_BYTES_WITH_FILES || !EncodedFile.mayBeIn(file)) {
            checkSize(name, file);
        }
        return decode(name, file, warnings);
    }

    private static String decode(String name, FileVersion file, Consumer<String> warnings) throws IOException {
        var text = Encodings.decode(file.bytes(), null, warnings);
        if (BINARY.matcher(text).find()) {
            throw new IOException(name + UNKNOWN_FORMAT);
        }
        return text;
    }

    static void checkSize(String name, FileVersion file) throws IOException {
        if (file.size() > Conversion.MAX_TEXT_CHARS) {
            var head = DocumentKind.head(file);
            throw new IOException(name + (BINARY.matcher(head).find() && !UTF_16_BOM.matcher(head).lookingAt()
                    ? UNKNOWN_FORMAT
                    : " " + Conversion.TOO_MUCH_TEXT));
        }
    }
}
