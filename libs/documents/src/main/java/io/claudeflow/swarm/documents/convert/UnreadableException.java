package io.claudeflow.swarm.documents.convert;

import io.claudeflow.swarm.documents.Conversion;

/** A file cannot be converted for a known reason. The message continues a sentence that begins with the file's name. */
final class UnreadableException extends RuntimeException {
    static final String ENCRYPTED = "is encrypted; save a copy without its password";
    private static final long serialVersionUID = 1L;

    UnreadableException(String message) {
        super(message);
    }

    static UnreadableException tooMuchText() {
        return new UnreadableException(Conversion.TOO_MUCH_TEXT);
    }
}
