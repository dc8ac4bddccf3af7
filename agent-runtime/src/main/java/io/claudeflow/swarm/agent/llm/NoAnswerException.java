package io.claudeflow.swarm.agent.llm;

/** The conversation cannot lead to an answer, so another attempt would not help. */
public final class NoAnswerException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    private final boolean resumable;

    public NoAnswerException(String message) {
        this(message, false);
    }

    private NoAnswerException(String message, boolean resumable) {
        super(message);
        this.resumable = resumable;
    }

    /** The provider refuses all calls until a person changes the account or the settings. */
    public static NoAnswerException untilCorrected(String message) {
        return new NoAnswerException(message, true);
    }

    /** Whether the cause is outside the conversation, so that beginning again would only lose it. */
    public boolean resumable() {
        return resumable;
    }
}
