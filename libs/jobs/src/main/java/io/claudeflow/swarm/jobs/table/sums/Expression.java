package io.claudeflow.swarm.jobs.table.sums;

import java.math.BigDecimal;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** One side of a {@link Rule}, or a part of a side. */
sealed interface Expression {
    /** Returns the text from which {@link RuleParser} makes an equal expression. */
    String text();

    /** Returns the fields, sums and previous values in this expression, but not the fields inside a sum. */
    default Stream<Expression> operands() {
        return Stream.of(this);
    }

    /** Returns the names of all fields, also of those inside a sum. */
    Stream<String> names();

    record Constant(BigDecimal value) implements Expression {
        @Override
        public String text() {
            return value.toPlainString();
        }

        @Override
        public Stream<Expression> operands() {
            return Stream.empty();
        }

        @Override
        public Stream<String> names() {
            return Stream.empty();
        }
    }

    /** @param name as the heading of the field's column, such as {@code lines.amount} */
    record Field(String name) implements Expression {
        /** A name of this form needs no quotation marks. */
        static final Pattern PLAIN_NAME = Pattern.compile("(?U)[\\p{L}_](?:[\\w. ]*\\w)?");

        @Override
        public String text() {
            return PLAIN_NAME.matcher(name).matches() ? name : '"' + name.replace("\"", "\"\"") + '"';
        }

        @Override
        public Stream<String> names() {
            return Stream.of(name);
        }
    }

    /** The sum over all elements of a list. */
    record Sum(Expression summand) implements Expression {
        @Override
        public String text() {
            return "sum(" + summand.text() + ")";
        }

        @Override
        public Stream<String> names() {
            return summand.names();
        }
    }

    /** The value of a field in the preceding element of its list. */
    record Previous(Field field) implements Expression {
        @Override
        public String text() {
            return "previous(" + field.text() + ")";
        }

        @Override
        public Stream<String> names() {
            return field.names();
        }
    }

    /** @param operator one of {@code + - * /} */
    record Operation(Expression left, char operator, Expression right) implements Expression {
        boolean multiplies() {
            return operator == '*' || operator == '/';
        }

        @Override
        public String text() {
            boolean enclosesLeft = multiplies() && left instanceof Operation inner && !inner.multiplies();
            boolean enclosesRight = right instanceof Operation inner && (multiplies() || !inner.multiplies());
            return text(left, enclosesLeft) + " " + operator + " " + text(right, enclosesRight);
        }

        private static String text(Expression part, boolean enclosed) {
            return enclosed ? "(" + part.text() + ")" : part.text();
        }

        @Override
        public Stream<Expression> operands() {
            return Stream.concat(left.operands(), right.operands());
        }

        @Override
        public Stream<String> names() {
            return Stream.concat(left.names(), right.names());
        }
    }
}
