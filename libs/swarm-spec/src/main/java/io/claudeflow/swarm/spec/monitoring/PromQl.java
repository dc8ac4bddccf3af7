package io.claudeflow.swarm.spec.monitoring;

import io.claudeflow.swarm.spec.monitoring.PromQlFunctions.Type;
import io.claudeflow.swarm.spec.monitoring.PromQlTokens.Kind;
import java.util.ArrayList;
import java.util.Collections;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Parses and type-checks the expression of an alert. One rule that Prometheus cannot parse makes it refuse all rule files, so this accepts
 * only what both Prometheus 2.42 and 3 accept. In doubt it refuses.
 */
public final class PromQl {
    /** The names of the series that the pods of a swarm serve, or that Prometheus keeps about them. */
    private static final Pattern OURS = Pattern
            .compile("(swarm|vertx|jvm|process)_.*|up|avg_task_duration|task_queue_depth|pending_tasks");
    private static final List<Set<String>> OPERATORS = List.of(Set.of("or"), Set.of("and", "unless"),
            Set.of("==", "!=", "<", "<=", ">", ">="), Set.of("+", "-"), Set.of("*", "/", "%", "atan2"), Set.of("^"));
    private static final int COMPARISONS = 2;
    private static final Set<String> KEYWORDS = Set.of("or", "and", "unless", "atan2", "bool", "by", "without", "on",
            "ignoring", "group_left", "group_right", "offset", "start", "end", "limitk", "limit_ratio", "inf", "nan");
    private static final Set<String> MATCHERS = Set.of("=", "!=", "=~", "!~");
    private static final int DEEPEST = 50;

    private final PromQlTokens tokens;
    private final String scope;
    /** What to insert, by offset. */
    private final TreeMap<Integer, String> insertions = new TreeMap<>();
    private int depth;

    private PromQl(String expression, String scope) {
        tokens = new PromQlTokens(expression);
        this.scope = scope;
    }

    /**
     * The expression with further matchers on each selector that names one of our series. Throws IllegalArgumentException with what is
     * wrong.
     *
     * @param matchers for example {@code swarm="demo"}
     */
    public static String scoped(String expression, String matchers) {
        var parser = new PromQl(expression, matchers);
        var type = parser.expression();
        var _ = parser.tokens.take(Kind.END, "an operator");
        require(type == Type.VECTOR || type == Type.SCALAR, "its value is " + type + ", not an instant vector");
        var scoped = new StringBuilder(expression);
        parser.insertions.descendingMap().forEach((offset, text) -> scoped.insert(offset.intValue(), text));
        return scoped.toString().strip();
    }

    private static void require(boolean holds, String otherwise) {
        if (!holds) {
            throw new IllegalArgumentException(otherwise);
        }
    }

    private Type expression() {
        require(++depth <= DEEPEST, "it is nested more than " + DEEPEST + " times");
        var type = binary(0);
        depth--;
        return type;
    }

    private Type binary(int level) {
        if (level == OPERATORS.size()) {
            return unary();
        }
        var left = binary(level + 1);
        while (OPERATORS.get(level).contains(tokens.peek().word())) {
            var operator = tokens.take().word();
            boolean bool = level == COMPARISONS && tokens.accept("bool");
            boolean matched = matching(level < COMPARISONS);
            var right = binary(level + 1);
            var both = EnumSet.of(left, right);
            require(!both.contains(Type.RANGE) && !both.contains(Type.STRING),
                    operator + " needs numbers or instant vectors");
            require(!both.contains(Type.SCALAR) || level >= COMPARISONS && !matched,
                    operator + " needs an instant vector on both sides here");
            require(both.contains(Type.VECTOR) || level != COMPARISONS || bool, "comparing two numbers needs 'bool'");
            // The operator ^ groups to the right, which changes the operands that a matching applies to.
            require(!matched || !operator.equals("^"), "^ with on or ignoring is not supported");
            left = both.contains(Type.VECTOR) ? Type.VECTOR : Type.SCALAR;
        }
        return left;
    }

    /** Reads {@code on (a) group_left (b)}, and returns whether it was there. */
    private boolean matching(boolean ofSets) {
        boolean on = tokens.accept("on");
        if (!on && !tokens.accept("ignoring")) {
            return false;
        }
        var labels = labels();
        if (!ofSets && (tokens.accept("group_left") || tokens.accept("group_right"))
                && tokens.peek().text().equals("(")) {
            boolean disjoint = Collections.disjoint(labels, labels());
            require(!on || disjoint, "a label cannot be in both on and group_left or group_right");
        }
        return true;
    }

    private List<String> labels() {
        tokens.expect("(");
        var labels = new ArrayList<String>();
        while (!tokens.accept(")")) {
            labels.add(label());
            if (!tokens.peek().text().equals(")")) {
                tokens.expect(",");
            }
        }
        require(labels.stream().noneMatch("without"::equalsIgnoreCase), "without is not a label");
        return labels;
    }

    private String label() {
        if (tokens.peek().text().contains(":")) {
            throw tokens.unexpected("a label");
        }
        return tokens.take(Kind.NAME, "a label").text();
    }

    private Type unary() {
        boolean signed = false;
        while (tokens.accept("-") || tokens.accept("+")) {
            signed = true;
        }
        var type = operand();
        require(!signed || type == Type.VECTOR || type == Type.SCALAR, "a sign needs a number or an instant vector");
        return type;
    }

    private Type operand() {
        var first = tokens.peek();
        if (first.kind() == Kind.NUMBER) {
            var _ = tokens.take();
            return Type.SCALAR;
        }
        if (first.kind() == Kind.STRING) {
            var _ = tokens.string();
            return Type.STRING;
        }
        if (tokens.accept("(")) {
            var type = expression();
            tokens.expect(")");
            return ranges(type, false);
        }
        if (first.text().equals("{")) {
            require(matchers(null), "a selector needs a name, or a matcher that does not match the empty text");
            return ranges(Type.VECTOR, true);
        }
        if (first.kind() != Kind.NAME || KEYWORDS.contains(first.word())) {
            throw tokens.unexpected("a series, a function or a number");
        }
        var _ = tokens.take();
        if (PromQlFunctions.aggregates(first.word())) {
            return ranges(aggregation(first.word()), false);
        }
        if (tokens.peek().text().equals("(")) {
            return ranges(PromQlFunctions.result(first.text(), arguments()), false);
        }
        selector(first);
        return ranges(Type.VECTOR, true);
    }

    private Type aggregation(String name) {
        boolean grouped = grouping();
        var type = PromQlFunctions.result(name, arguments());
        if (!grouped) {
            var _ = grouping();
        }
        return type;
    }

    private boolean grouping() {
        boolean found = tokens.accept("by") || tokens.accept("without");
        if (found) {
            var _ = labels();
        }
        return found;
    }

    private List<Type> arguments() {
        tokens.expect("(");
        var arguments = new ArrayList<Type>();
        if (!tokens.accept(")")) {
            do {
                arguments.add(expression());
            } while (tokens.accept(","));
            tokens.expect(")");
        }
        return arguments;
    }

    private void selector(PromQlTokens.Token name) {
        if (tokens.peek().text().equals("{")) {
            var _ = matchers(name.text());
        } else if (OURS.matcher(name.text()).matches()) {
            insertions.put(name.end(), "{" + scope + "}");
        }
    }

    /**
     * Reads the braces of a selector, and returns whether one of its matchers refuses an empty label.
     *
     * @param name the name before the braces; null: none
     */
    private boolean matchers(@Nullable String name) {
        int inside = tokens.take().end();
        boolean ours = name != null && OURS.matcher(name).matches();
        boolean empty = tokens.peek().text().equals("}");
        boolean selective = false;
        while (!tokens.accept("}")) {
            var label = label();
            if (!MATCHERS.contains(tokens.peek().text())) {
                throw tokens.unexpected("=, !=, =~ or !~");
            }
            var operator = tokens.take().text();
            var value = tokens.string();
            boolean matchesEmpty = operator.endsWith("~") ? matchesEmpty(value) : value.isEmpty();
            selective |= matchesEmpty == operator.startsWith("!");
            require(name == null || !label.equals("__name__"), name + " has a name already, so it takes no __name__");
            ours |= label.equals("__name__") && OURS.matcher(value).matches();
            if (!tokens.peek().text().equals("}")) {
                tokens.expect(",");
            }
        }
        if (ours) {
            insertions.put(inside, empty ? scope : scope + ",");
        }
        return selective;
    }

    private static boolean matchesEmpty(String regex) {
        // Go accepts these only in later versions or within limits that RE2/J does not check.
        require(!regex.contains("(?<") && !regex.contains("\\Q") && !regex.contains("\\p") && !regex.contains("\\P")
                && !regex.matches("(?s).*\\).*\\{[0-9].*"),
                "the regular expression " + regex + " has a named group, a quote, a Unicode class or a counted group");
        try {
            return com.google.re2j.Pattern.compile(regex).matches("");
        } catch (com.google.re2j.PatternSyntaxException e) {
            throw new IllegalArgumentException(e.getMessage(), e);
        }
    }

    /** Reads what may follow an operand: a range or a subquery, and their offset and time. */
    private Type ranges(Type operand, boolean selector) {
        boolean shifted = selector && shifts();
        if (!tokens.accept("[")) {
            return operand;
        }
        require(operand == Type.VECTOR, "a range needs an instant vector before it");
        duration();
        if (tokens.accept(":")) {
            if (tokens.peek().kind() == Kind.DURATION) {
                duration();
            }
        } else {
            require(selector && !shifted,
                    "a range follows the name of a series; elsewhere write a subquery such as [5m:]");
        }
        tokens.expect("]");
        var _ = shifts();
        return Type.RANGE;
    }

    private boolean shifts() {
        boolean timed = time();
        boolean offset = tokens.accept("offset");
        if (offset) {
            var _ = tokens.accept("-");
            duration();
        }
        return timed || time() || offset;
    }

    private boolean time() {
        if (!tokens.accept("@")) {
            return false;
        }
        if (tokens.accept("start") || tokens.accept("end")) {
            tokens.expect("(");
            tokens.expect(")");
        } else {
            require(tokens.take().text().matches("[0-9]{1,12}(\\.[0-9]+)?"), "@ needs a Unix time, start() or end()");
        }
        return true;
    }

    private void duration() {
        var duration = tokens.take(Kind.DURATION, "a duration such as 5m").text();
        require(duration.matches(".*[1-9].*"), "a duration has to be longer than 0");
    }
}
