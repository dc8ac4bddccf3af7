package io.claudeflow.swarm.jobs.table.sums;

import io.claudeflow.swarm.jobs.table.sums.Expression.Sum;
import io.claudeflow.swarm.jobs.table.sums.RuleCheck.Outcome;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * The lines of one invoice add up to its net amount, and those of another to its total. A found rule such as {@code sum(lines.amount) = net} therefore
 * allows for both forms.
 */
final class SumVariants {
    private final RuleCheck check;
    private final NumberFields fields;
    /** The additions that share a field with the rule, such as {@code net + tax = total}. */
    private final List<RuleCheck> related;
    /** The same sum as the other main fields of those additions. */
    private final List<RuleCheck> alternatives;

    /** @param rules the other rules of the table */
    SumVariants(RuleCheck check, List<RuleCheck> rules, NumberFields fields) {
        this.check = check;
        this.fields = fields;
        var own = check.rule().operands();
        related = rules.stream()
                .filter(other -> check.rule().all(Sum.class).size() == 1 && other.scope().equals(check.scope())
                        && other.rule().all(Sum.class).isEmpty() && !other.multiplies() && !other.isRunning()
                        && !Collections.disjoint(other.rule().operands(), own))
                .toList();
        alternatives = related.stream()
                .filter(_ -> check.rule().left() instanceof Sum)
                .map(other -> other.rule().withResultLast())
                .flatMap(other -> Stream.concat(other.left().operands().limit(1), other.right().operands().limit(1)))
                .filter(field -> !own.contains(field))
                .map(field -> new RuleCheck(new Rule(check.rule().left(), field), fields))
                .toList();
    }

    /** Returns the form of the rule for a record. That is an alternative if the record lacks the rule's result. */
    RuleCheck formFor(Figures record) {
        return alternatives.isEmpty() || !check.in(record).isEmpty()
                ? check
                : alternatives.stream().filter(other -> !other.in(record).isEmpty()).findFirst().orElse(check);
    }

    /** Whether the sum fits into a related addition, in the place of one of its fields. */
    boolean fitsRelatedRule(Figures figures) {
        return related.stream()
                .anyMatch(other -> check.value(check.rule().all(Sum.class).getFirst(), figures, Map.of())
                        .stream()
                        .flatMap(sum -> other.rule()
                                .operands()
                                .stream()
                                .flatMap(field -> other.in(figures, Map.of(field, sum)).stream()))
                        .anyMatch(Outcome::holds));
    }

    /** Whether a record that breaks the rule has another form of it. */
    boolean accept(Outcome outcome, Explanation explanation) {
        var figures = outcome.figures();
        return exceedsSumByAField(outcome) || fitsRelatedRule(figures)
                || alternatives.stream()
                        .anyMatch(other -> other.in(figures, Map.of())
                                .filter(one -> explanation.explains(other, one))
                                .isPresent())
                        && !explanation.showsWrongList(check, outcome);
    }

    /** The rule may come from rows in which the tax or the opening balance is zero. */
    private boolean exceedsSumByAField(Outcome outcome) {
        return check.rule().left() instanceof Sum && outcome.computed().value().signum() != 0
                && fields.in(check.scope())
                        .stream()
                        .filter(field -> !field.equals(check.rule().right()))
                        .flatMap(field -> Stream.ofNullable(outcome.figures().value(field.name())))
                        .anyMatch(value -> Amount.isNear(value, outcome.difference()));
    }
}
