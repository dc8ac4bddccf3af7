package io.claudeflow.swarm.client.caller;

import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;

/** Gets the messages and the questions of a running call. It never gets the result, which the call returns. Any thread may call it. */
public interface Listener {
    /** Ignores all messages, and answers no question. */
    Listener SILENT = new Listener() {
        @Override
        public void say(String message) {}

        @Override
        public void warn(String warning) {}
    };

    /** Reports what is happening. */
    void say(String message);

    /** Reports something that the person should know, although the call goes on. */
    void warn(String warning);

    /** Reports a warning whose line begins with its own label, such as {@code rows: }. */
    default void warn(String label, String warning) {
        warn(warning);
    }

    /** Reports something that the person must not overlook. */
    default void alert(String message) {
        say(message);
    }

    /** Whether {@link #show} has an effect. Otherwise progress is reported now and then with {@link #say}. */
    default boolean showsProgress() {
        return false;
    }

    /** Shows the present progress, in the place of the lines that were shown before. */
    default void show(List<String> lines) {}

    /** How many lines of progress can be shown at once. */
    default int maxProgressLines() {
        return Integer.MAX_VALUE;
    }

    /** Removes the progress that is shown. */
    default void clear() {}

    /** Whether a person can answer {@link #ask}. */
    default boolean canAsk() {
        return false;
    }

    /** Returns the answer of a person, or nothing if nobody can be asked or the answer is empty. */
    default Optional<String> ask(String question) {
        return Optional.empty();
    }

    /** The same as {@link #ask} for an answer that must not be shown. */
    default Optional<String> askSecret(String question) {
        return Optional.empty();
    }

    /** Asks a question whose default answer is no. Returns true only if a person answers yes. */
    default boolean confirm(String question) {
        return ask(question + " [y/N]").filter(Listener::isYes).isPresent();
    }

    static boolean isYes(String answer) {
        return Set.of("y", "yes").contains(answer.toLowerCase(Locale.ROOT));
    }
}
