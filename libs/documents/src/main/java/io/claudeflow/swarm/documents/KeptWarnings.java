package io.claudeflow.swarm.documents;

import java.util.regex.Pattern;

/** Decodes the warnings that are kept with an answer. Never change a text here. Pure. */
public final class KeptWarnings {
    /** The recognised text is no second reading of such an answer. */
    public static final String GOT_RECOGNIZED_TEXT = "the provider has refused the pictures, so the model got the text that was recognised in them";
    private static final Pattern CUT_PROMPT = Pattern
            .compile("the model got \\d+ % of its prompt|the parameters and earlier results in the prompt are cut");
    private static final Pattern UNREAD_PART = Pattern
            .compile("the model got (only text, because|\\d+ % of its prompt)|the server has counted far fewer");

    private KeptWarnings() {}

    public static boolean saysPromptWasCut(String warning) {
        return CUT_PROMPT.matcher(warning).lookingAt();
    }

    /** Whether the warning says that the model did not get a part of its item. */
    public static boolean saysItemWasNotRead(String warning) {
        return UNREAD_PART.matcher(warning).lookingAt();
    }
}
