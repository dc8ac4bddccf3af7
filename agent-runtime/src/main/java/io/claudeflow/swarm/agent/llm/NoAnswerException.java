package io.claudeflow.swarm.agent.llm;

/** The conversation cannot lead to an answer, so another attempt would not help. */
public final class NoAnswerException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    public NoAnswerException(String message) {
        super(message);
    }
}
