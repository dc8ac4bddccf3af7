package io.claudeflow.swarm.documents;

import io.claudeflow.swarm.workspace.files.FileVersion;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.Optional;

/**
 * Stands in for a document that the command could not or need not upload. Its item fails with the reason, so that the document has a failed row in
 * every table of the task. The content is a stored format: a mark, the reason, a zero byte and the document's name, which keeps two stand-ins apart.
 */
public final class UnreadFile {
    private static final String MARK = "\0swarm unread file\0";
    private static final int MAX_BYTES = 8 << 10;

    private UnreadFile() {}

    /** @param reason continues a sentence that begins with the name */
    public static FileVersion of(String name, String reason) {
        return FileVersion.of((MARK + reason + "\0" + name).getBytes(StandardCharsets.UTF_8));
    }

    /** Returns why no agent would read a file of this size, if that is so. It reads only the file's first bytes. */
    public static Optional<String> refusal(String name, FileVersion file) {
        try {
            if (file.size() == 0) {
                var _ = DocumentKind.of(name, file);
            } else if (file.size() > PlainText.MAX_BYTES_WITH_FILES
                    && DocumentKind.of(name, file) == DocumentKind.PLAIN) {
                PlainText.checkSize(name, file);
            }
        } catch (IOException e) {
            var sentence = String.valueOf(e.getMessage());
            return Optional.of(sentence.startsWith(name + " ") ? sentence.substring(name.length() + 1) : sentence);
        }
        return Optional.of(Conversion.TOO_LARGE).filter(_ -> file.size() > Conversion.MAX_FILE_BYTES);
    }

    /** @param head the file's first bytes */
    static Optional<String> reason(String head, FileVersion file) throws IOException {
        return head.startsWith(MARK) && file.size() <= MAX_BYTES
                ? Optional.of(
                        new String(file.bytes(), StandardCharsets.UTF_8).substring(MARK.length()).split("\0", -1)[0])
                : Optional.empty();
    }
}
