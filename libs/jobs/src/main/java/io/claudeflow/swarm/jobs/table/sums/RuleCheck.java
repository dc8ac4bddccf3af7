package io.claudeflow.swarm.jobs.table.sums;

import io.claudeflow.swarm.jobs.table.sums.Expression.Constant;
import io.claudeflow.swarm.jobs.table.sums.Expression.Field;
import io.claudeflow.swarm.jobs.table.sums.Expression.Operation;
import io.claudeflow.swarm.jobs.table.sums.Expression.Previous;
import io.claudeflow.swarm.jobs.table.sums.Expression.Sum;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Computes both sides of one rule for the records of a table. An empty field counts as zero where it is added or subtracted, as a discount is. If the
 * first term of a side or a factor is empty, that side has no value, and the rule says nothing.
 */
final class RuleCheck {
    private static final Amount NOTHING = Amount.exact(BigDecimal.ZERO);

    private final Rule rule;
    private final Rule oriented;
    private final NumberFields fields;
    private final String scope;
    private final List<Previous> previous;
    private final boolean multiplies;

    /** Both sides of the rule for one record or element. If one side of the rule is a single field, that side is {@code given}. */
    record Outcome(Figures figures, Amount computed, Amount given, boolean holds) {
        BigDecimal difference() {
            return given.value().subtract(computed.value());
        }
    }

    /** Throws IllegalArgumentException if the rule does not fit the fields. */
    RuleCheck(Rule rule, NumberFields fields) {
        this.rule = rule;
        this.fields = fields;
        oriented = rule.withResultLast();
        scope = fields.scopeOf(rule);
        previous = rule.all(Previous.class);
        multiplies = rule.multiplies();
    }

    Rule rule() {
        return rule;
    }

    String scope() {
        return scope;
    }

    /** Whether the rule relates each element of a list to the preceding one. */
    boolean isRunning() {
        return !previous.isEmpty();
    }

    boolean multiplies() {
        return multiplies;
    }

    /** Returns the field that is one side of the rule. */
    Optional<Field> result() {
        return oriented.right() instanceof Field field ? Optional.of(field) : Optional.empty();
    }

    /** Returns an outcome for the record, or for each of its elements, as far as both sides have a value. */
    List<Outcome> in(Figures record) {
        return isRunning()
                ? record.lists(scope).flatMap(list -> inBetterOrder(list).stream()).toList()
                : record.all(scope).flatMap(figures -> in(figures, Map.of()).stream()).toList();
    }

    /** One bank begins its statements with the oldest line, and another with the newest. */
    private List<Outcome> inBetterOrder(List<Figures> list) {
        var forwards = running(list);
        long broken = forwards.stream().filter(outcome -> !outcome.holds()).count();
        var backwards = broken == 0 ? forwards : running(list.reversed()).reversed();
        return backwards.stream().filter(outcome -> !outcome.holds()).count() < broken ? backwards : forwards;
    }

    private List<Outcome> running(List<Figures> list) {
        var outcomes = new ArrayList<Outcome>();
        Map<Expression, Amount> before = Map.of();
        for (var element : list) {
            in(element, before).ifPresent(outcomes::add);
            var next = new HashMap<Expression, Amount>();
            for (var one : previous) {
                var value = value(one.field(), element, before);
                // Some statements print the balance only at the end of a day. The lines between carry the computed one.
                if (value.isEmpty() && one.field().equals(oriented.right())) {
                    value = value(oriented.left(), element, before).map(carried -> Amount.rounded(carried.value()));
                }
                value.ifPresent(amount -> next.put(one, amount));
            }
            before = next;
        }
        return outcomes;
    }

    /** @param known the values of some operands, which replace those of the answer */
    Optional<Outcome> in(Figures figures, Map<Expression, Amount> known) {
        return value(oriented.left(), figures, known).flatMap(computed -> value(oriented.right(), figures, known)
                .map(given -> new Outcome(figures, computed, given,
                        computed.matches(given) || isRoundedToWhole(figures, computed, given))));
    }

    /** A currency without cents rounds each product to a whole number. */
    private boolean isRoundedToWhole(Figures figures, Amount computed, Amount given) {
        return multiplies && computed.value().subtract(given.value()).abs().compareTo(BigDecimal.ONE) < 0
                && figures.numbers().stream().allMatch(Amount::isWhole);
    }

    Optional<Amount> value(Expression expression, Figures figures, Map<Expression, Amount> known) {
        return switch (expression) {
            case Constant(var value) -> Optional.of(Amount.exact(value));
            case Previous _ -> Optional.ofNullable(known.get(expression));
            case Field(var name) -> Optional.ofNullable(known.get(expression))
                    .or(() -> Optional.ofNullable(figures.value(name)).map(Amount::rounded));
            case Sum sum -> {
                var summed = fields.scopeOf(sum.summand());
                var holder = figures.around(summed);
                yield holder.remembered(sum, () -> sum(sum.summand(), holder.lists(summed).toList()));
            }
            case Operation operation -> value(operation.left(), figures, known)
                    .flatMap(left -> value(operation.right(), figures, known).or(() -> emptyValue(operation))
                            .flatMap(right -> left.with(operation.operator(), right)));
        };
    }

    private static Optional<Amount> emptyValue(Operation operation) {
        return operation.multiplies() || operation.right().operands().anyMatch(Previous.class::isInstance)
                ? Optional.empty()
                : Optional.of(NOTHING);
    }

    /** A list without elements has the sum zero. A list in which no element has the value has no sum. */
    private Optional<Amount> sum(Expression summand, List<List<Figures>> lists) {
        var elements = lists.stream().flatMap(List::stream).toList();
        var values = elements.stream().flatMap(element -> value(summand, element, Map.of()).stream()).toList();
        return lists.isEmpty() || values.isEmpty() && !elements.isEmpty()
                ? Optional.empty()
                : Optional.of(Amount.sum(values));
    }
}
