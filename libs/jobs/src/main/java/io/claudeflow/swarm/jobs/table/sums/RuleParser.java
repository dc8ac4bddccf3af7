package io.claudeflow.swarm.jobs.table.sums;

import io.claudeflow.swarm.jobs.table.sums.Expression.Constant;
import io.claudeflow.swarm.jobs.table.sums.Expression.Field;
import io.claudeflow.swarm.jobs.table.sums.Expression.Operation;
import io.claudeflow.swarm.jobs.table.sums.Expression.Previous;
import io.claudeflow.swarm.jobs.table.sums.Expression.Sum;
import java.math.BigDecimal;
import java.util.Collection;
import java.util.Comparator;
import java.util.Optional;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;

/** Reads the text of a rule. A problem is an IllegalArgumentException whose message a user can act on. */
final class RuleParser {
    /** This also limits the depth of the recursion. */
    private static final int MAX_CHARS = 2_000;
    private static final Pattern FUNCTION = Pattern.compile("(?i)(sum|previous)\\s*\\(");
    private static final Pattern NUMBER = Pattern.compile("([0-9]+(?:\\.[0-9]+)?)(\\s*%)?");
    private static final Pattern QUOTED = Pattern.compile("\"((?:[^\"]|\"\")++)\"");
    private static final Pattern AFTER_OPERAND = Pattern.compile("\\s*(?:[-+*/=)]|\\z)");

    private final String text;
    private final Collection<String> names;
    private int at;

    private RuleParser(String text, Collection<String> names) {
        this.text = text;
        this.names = names;
    }

    /** @param names the known fields. Their names need no quotation marks, whatever characters they have */
    static Rule parse(String text, Collection<String> names) {
        if (text.length() > MAX_CHARS) {
            throw new IllegalArgumentException("it has more than " + MAX_CHARS + " characters");
        }
        var parser = new RuleParser(text, names);
        var left = parser.terms();
        parser.expect('=');
        var rule = new Rule(left, parser.terms());
        if (parser.next() != '\0') {
            throw parser.unexpected("+, -, * or /");
        }
        return rule;
    }

    private Expression terms() {
        var result = factors();
        while (next() == '+' || next() == '-') {
            result = new Operation(result, text.charAt(at++), factors());
        }
        return result;
    }

    private Expression factors() {
        var result = operand();
        while (next() == '*' || next() == '/') {
            result = new Operation(result, text.charAt(at++), operand());
        }
        return result;
    }

    private Expression operand() {
        char first = next();
        var known = names.stream()
                .filter(name -> !name.isEmpty() && text.startsWith(name, at)
                        && AFTER_OPERAND.matcher(text).region(at + name.length(), text.length()).lookingAt())
                .max(Comparator.comparingInt(String::length));
        if (known.isPresent()) {
            at += known.get().length();
            return new Field(known.get());
        } else if (first == '-') {
            at++;
            return new Operation(new Constant(BigDecimal.ZERO), '-', operand());
        } else if (first == '(') {
            at++;
            return enclosed();
        }
        return take(FUNCTION).map(this::function)
                .or(() -> take(NUMBER).map(RuleParser::constant))
                .or(() -> take(QUOTED).map(name -> new Field(name.group(1).replace("\"\"", "\""))))
                .or(() -> take(Field.PLAIN_NAME).map(name -> new Field(name.group())))
                .orElseThrow(() -> unexpected("a field or a number"));
    }

    private Expression enclosed() {
        var inner = terms();
        expect(')');
        return inner;
    }

    private Expression function(MatchResult name) {
        var argument = enclosed();
        if (name.group(1).equalsIgnoreCase("sum")) {
            return new Sum(argument);
        } else if (argument instanceof Field field) {
            return new Previous(field);
        }
        throw new IllegalArgumentException("previous() takes one field, as in previous(lines.balance)");
    }

    private static Expression constant(MatchResult number) {
        return new Constant(new BigDecimal(number.group(1)).movePointLeft(number.group(2) == null ? 0 : 2));
    }

    private Optional<MatchResult> take(Pattern pattern) {
        var matcher = pattern.matcher(text).region(at, text.length());
        if (!matcher.lookingAt()) {
            return Optional.empty();
        }
        at = matcher.end();
        return Optional.of(matcher.toMatchResult());
    }

    /** Skips blanks, and returns the next character without taking it. The end of the text is a zero. */
    private char next() {
        while (at < text.length() && Character.isWhitespace(text.charAt(at))) {
            at++;
        }
        return at < text.length() ? text.charAt(at) : '\0';
    }

    private void expect(char wanted) {
        if (next() != wanted) {
            throw unexpected("'" + wanted + "'");
        }
        at++;
    }

    private IllegalArgumentException unexpected(String wanted) {
        return new IllegalArgumentException(wanted + " is missing "
                + (at < text.length() ? "before '" + text.substring(at) + "'" : "at its end")
                + "; write a rule as in 'net + tax = total' or 'sum(lines.amount) * 1.19 = total'");
    }
}
