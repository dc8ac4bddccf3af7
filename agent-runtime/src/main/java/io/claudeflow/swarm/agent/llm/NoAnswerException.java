package io.claudeflow.swarm.agent.llm;

/** The conversation cannot lead to an answer, so another attempt would not help. */
public final class NoAnswerException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    private final boolean resumable;
    private final boolean picturesRefused;

    public NoAnswerException(String message) {
        this(message, false, false);
    }

    private NoAnswerException(String message, boolean resumable, boolean picturesRefused) {
        super(message);
        this.resumable = resumable;
        this.picturesRefused = picturesRefused;
    }

    /** The provider refuses all calls until a person changes the account or the settings. */
    public static NoAnswerException untilCorrected(String message) {
        return new NoAnswerException(message, true, false);
    }

    /** The provider has refused a request with pictures, which the model may not take at all. */
    static NoAnswerException ofRefusedPictures(String message) {
        return new NoAnswerException(message, false, true);
    }

    /** The same failure, after which a retry continues the conversation. */
    NoAnswerException asResumable() {
        return new NoAnswerException(String.valueOf(getMessage()), true, picturesRefused);
    }

    public boolean picturesRefused() {
        return picturesRefused;
    }

    /** Whether the cause is outside the conversation, so that beginning again would only lose it. */
    public boolean resumable() {
        return resumable;
    }
}
