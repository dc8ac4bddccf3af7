package io.claudeflow.swarm.voting;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.stream.Stream;

/**
 * The question of a decision.
 *
 * @param kind    the kind of its options
 * @param options in their order; for yes or no, {@value #FOR} and {@value #AGAINST}
 */
public record Question(String text, Kind kind, List<Option> options) {
    public static final String FOR = "for";
    public static final String AGAINST = "against";
    public static final String ABSTAIN = "abstain";
    /** Most options of one question. */
    public static final int MAX_OPTIONS = 32;
    private static final String BETTER = ">";

    /** Yes or no, one of several options, or one of the answers that agents give to a task. */
    public enum Kind {
        YES_NO,
        OPTIONS,
        ANSWERS
    }

    /**
     * An option.
     *
     * @param content a longer text than its name; may be empty
     */
    public record Option(String name, String content) {}

    public Question {
        options = List.copyOf(options);
    }

    /** A yes-or-no question. */
    public static Question yesOrNo(String text) {
        return new Question(text, Kind.YES_NO, List.of(new Option(FOR, ""), new Option(AGAINST, "")));
    }

    /**
     * A question with these options; without any, a yes-or-no question.
     *
     * @throws IllegalArgumentException with what is wrong with the options
     */
    public static Question of(String text, List<Option> options) {
        if (options.isEmpty()) {
            return yesOrNo(text);
        }
        var names = new HashSet<>(options.stream().map(Option::name).toList());
        if (options.size() < 2 || options.size() > MAX_OPTIONS || names.size() < options.size()) {
            throw new IllegalArgumentException(
                    "have to be at least two, at most " + MAX_OPTIONS + ", of different names");
        }
        for (var name : names) {
            if (name.contains(BETTER) || name.isBlank() || name.strip().length() < name.length()) {
                throw new IllegalArgumentException(
                        "'" + name + "' is no name: there is no '>' in one, and no space around it");
            }
        }
        return new Question(text, Kind.OPTIONS, options);
    }

    /** A copy with one more option. */
    public Question and(Option option) {
        return new Question(text, kind, Stream.concat(options.stream(), Stream.of(option)).toList());
    }

    /** The option of that name; -1: there is none. */
    public int indexOf(String name) {
        return options.stream().map(Option::name).toList().indexOf(name);
    }

    /** The first option with that content; -1: there is none. */
    public int indexOfContent(String content) {
        return options.stream().map(Option::content).toList().indexOf(content);
    }

    /**
     * Reads a choice as people write it: an option, {@code abstain}, or several options in order, {@code b > a > c}.
     *
     * @return indexes of options, the preferred one first; empty: the voter abstains
     * @throws IllegalArgumentException with a sentence that names what is wrong and what is allowed
     */
    public List<Integer> choice(String text) {
        var whole = text.strip();
        if (whole.equals(ABSTAIN)) {
            return List.of();
        }
        if (indexOf(whole) >= 0) {
            return List.of(indexOf(whole));
        }
        var ranking = new ArrayList<Integer>();
        for (var name : whole.split(BETTER, -1)) {
            int option = indexOf(name.strip());
            if (option < 0) {
                throw new IllegalArgumentException("choice: '" + name.strip() + "' is not an option; there are "
                        + String.join(", ", options.stream().map(Option::name).toList()) + " and abstain");
            }
            ranking.add(option);
        }
        if (new HashSet<>(ranking).size() < ranking.size()) {
            throw new IllegalArgumentException("choice: '" + whole + "' names an option twice");
        }
        return ranking;
    }

    /** A choice in the form that {@link #choice} reads. */
    public String shown(List<Integer> ranking) {
        return ranking.isEmpty()
                ? ABSTAIN
                : String.join(" " + BETTER + " ", ranking.stream().map(option -> options.get(option).name()).toList());
    }
}
