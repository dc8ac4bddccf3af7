package io.claudeflow.swarm.agent.document;

import io.claudeflow.swarm.agent.files.FileVersion;
import io.claudeflow.swarm.kit.text.TextDecoder;
import io.claudeflow.swarm.mesh.memory.MemoryVariables;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.regex.Pattern;

/** Recognises the kind of a file by its content. */
public final class Documents {
    static final String PDF = "application/pdf";
    private static final int HEAD_BYTES = 1_024;
    /** All three APIs take these. */
    private static final Map<String, Pattern> SIGNATURES = Map.of(PDF, Pattern.compile("[^!-~]*+%PDF-"), "image/png",
            Pattern.compile("\\x89PNG"), "image/jpeg", Pattern.compile("\\xFF\\xD8\\xFF"), "image/gif",
            Pattern.compile("GIF8[79]a"), "image/webp", Pattern.compile("(?s)RIFF....WEBP"));
    private static final Pattern ATTACHMENT_NAME = Pattern.compile("(?is).*\\.(pdf|png|jpe?g|gif|webp)");
    private static final Pattern BINARY = Pattern.compile("[\\x00-\\x06]");

    private Documents() {}

    /** Throws IOException with a sentence that names the file and the cause. */
    public static Document read(String name, FileVersion file, boolean takesPdf, BooleanSupplier wanted,
            Consumer<String> warnings)
            throws IOException {
        if (file.mode() == FileVersion.Mode.LINK) {
            throw new IOException(name + " is a symbolic link, which is not followed");
        }
        String head;
        try (var in = file.content().open()) {
            head = new String(in.readNBytes(HEAD_BYTES), StandardCharsets.ISO_8859_1);
        }
        var type = SIGNATURES.entrySet()
                .stream()
                .filter(kind -> kind.getValue().matcher(head).lookingAt())
                .map(Map.Entry::getKey)
                .findFirst()
                .orElse(null);
        if (type == null && ATTACHMENT_NAME.matcher(name).matches()) {
            throw new IOException(
                    name + (file.size() == 0 ? " is empty" : " is damaged: it does not begin as such a file does"));
        }
        if (type == null) {
            return new Document.Text(text(name, file, head, warnings));
        }
        if (file.size() > DocumentMemory.MAX_FILE_BYTES) {
            throw new IOException(name + " has more than " + (DocumentMemory.MAX_FILE_BYTES >> 20)
                    + " MiB; split it, or let the model read it with --tool shell");
        }
        if (type.equals(PDF)) {
            var text = DocumentMemory.with(file, wanted, content -> PdfText.read(name, content, !takesPdf, warnings));
            if (!takesPdf) {
                return new Document.Text(text);
            }
        }
        return new Document.Attachment(name.substring(name.lastIndexOf('/') + 1), type, file,
                "attachment-" + file.digest());
    }

    private static String text(String name, FileVersion file, String head, Consumer<String> warnings)
            throws IOException {
        var unknown = name
                + " is neither text, a PDF, nor a PNG, JPEG, GIF or WebP picture; convert it, or let the model read it with --tool shell";
        if (file.size() > MemoryVariables.MAX_VALUE_BYTES) {
            throw new IOException(BINARY.matcher(head).find()
                    ? unknown
                    : name + " has more than 1 MiB, which is too long for a prompt; split it");
        }
        var decoded = TextDecoder.readAny(file.bytes());
        if (BINARY.matcher(decoded.text()).find()) {
            throw new IOException(unknown);
        }
        if (decoded.guessed()) {
            warnings.accept("the file is not Unicode, and was read as Windows-1252");
        }
        return decoded.text();
    }
}
