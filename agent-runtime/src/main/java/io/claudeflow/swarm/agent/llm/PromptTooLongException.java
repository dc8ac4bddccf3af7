package io.claudeflow.swarm.agent.llm;

import java.util.Comparator;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;

/** The first request of a conversation is too long for the provider, and its data can be read in parts instead. */
public final class PromptTooLongException extends RuntimeException {
    private static final long serialVersionUID = 1L;
    private static final Pattern TOKENS = Pattern.compile("(?<![\\w.-])[1-9][0-9]{3,7}(?![\\w-])");
    private static final double HALF = 0.5;
    private static final double MARGIN = 0.75;
    private static final double MIN_SHARE = 0.01;

    public PromptTooLongException(String message) {
        super(message);
    }

    /** The share of the data that is likely to fit. Most providers name the tokens of the request and their limit, which saves further refusals. */
    double fittingShare() {
        var numbers = TOKENS.matcher(String.valueOf(getMessage()))
                .results()
                .map(MatchResult::group)
                .map(Double::valueOf)
                .distinct()
                .sorted(Comparator.reverseOrder())
                .toList();
        return numbers.size() < 2 ? HALF : Math.clamp(MARGIN * numbers.get(1) / numbers.getFirst(), MIN_SHARE, HALF);
    }
}
