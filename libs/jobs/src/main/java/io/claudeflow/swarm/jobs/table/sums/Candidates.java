package io.claudeflow.swarm.jobs.table.sums;

import io.claudeflow.swarm.jobs.table.sums.Expression.Field;
import io.claudeflow.swarm.jobs.table.sums.Expression.Operation;
import io.claudeflow.swarm.jobs.table.sums.Expression.Previous;
import io.claudeflow.swarm.jobs.table.sums.Expression.Sum;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/** Proposes the equations that hold in at least one record or element of a sample. {@link RuleFinder} decides which of them are rules. */
final class Candidates {
    /** So many records or elements propose equations. */
    private static final int MAX_ROWS = 200;
    private static final int MAX_OPERANDS = 30;
    /** Among more operands than these, the equations with five terms are too many to try. */
    private static final int MAX_OPERANDS_FOR_FIVE_TERMS = 12;
    private static final int MAX_FACTORS_IN_SUMS = 4;
    private static final int MAX_OF_EACH_KIND = 60;
    /** The search adds whole cents. The check of a candidate uses the decimals. */
    private static final int CENTS = 100;
    private static final int SINGLE_DIGIT_CENTS = 10 * CENTS;

    private final NumberFields fields;
    private final String scope;
    private final List<Figures> sample;
    private final List<Figures> rows;
    private final List<Field> own;
    /** The fields of the scope, and then the sums over its lists. */
    private final List<Expression> operands;
    private final Map<Expression, Double> sizes = new HashMap<>();

    /** Each side of an equation has a bit for each of its operands. */
    private record Sides(int one, int other) {
        int both() {
            return one | other;
        }
    }

    /** A field that changes a running balance. */
    private record Change(Field balance, char operator, Field amount) {}

    Candidates(NumberFields fields, String scope, List<Figures> sample) {
        this.fields = fields;
        this.scope = scope;
        this.sample = sample;
        var all = sample.stream().flatMap(record -> record.all(scope)).toList();
        int count = Math.min(all.size(), MAX_ROWS);
        rows = IntStream.range(0, count).mapToObj(at -> all.get((int) ((long) at * all.size() / count))).toList();
        own = fields.in(scope).stream().limit(MAX_OPERANDS).toList();
        operands = Stream.<Expression>concat(own.stream(), sums()).limit(MAX_OPERANDS).toList();
    }

    private Stream<Sum> sums() {
        var lists = fields.scopes()
                .stream()
                .filter(inner -> !inner.isEmpty() && NumberFields.outer(inner).equals(scope))
                .toList();
        // Lines with a quantity and a price need not have a field for their product.
        var products = lists.stream()
                .filter(inner -> fields.in(inner).size() <= MAX_FACTORS_IN_SUMS
                        && new Candidates(fields, inner, sample).multiplications().isEmpty())
                .flatMap(inner -> products(fields.in(inner)));
        return Stream.<Expression>concat(lists.stream().map(fields::in).flatMap(List::stream), products).map(Sum::new);
    }

    private static Stream<Operation> products(List<Field> factors) {
        return IntStream.range(0, factors.size())
                .boxed()
                .flatMap(at -> factors.stream().skip(at + 1L).map(other -> new Operation(factors.get(at), '*', other)));
    }

    /** Returns the decimal logarithm of about how many equations of this form the search has tried. */
    double logOfTried(Rule rule) {
        int terms = rule.operands().size();
        int sums = rule.all(Sum.class).size();
        return Evidence.logOfChoices(Math.max(own.size(), terms - sums), terms - sums)
                + Evidence.logOfChoices(operands.size() - own.size(), sums) + Math.log10((1 << terms - 1) - 1);
    }

    /** Returns equations such as {@code net + tax = total} and {@code opening + sum(lines.amount) = closing}. */
    List<Rule> additions() {
        var counts = new HashMap<Sides, Integer>();
        for (var row : rows) {
            var cents = operands.stream().mapToLong(operand -> cents(operand, row)).toArray();
            long largest = Math.max(1, LongStream.of(cents).map(Math::abs).max().orElse(0));
            for (int at = 0; at < cents.length; at++) {
                sizes.merge(operands.get(at), Math.abs((double) cents[at] / largest), Double::sum);
            }
            countEqualSides(cents, counts);
        }
        return counts.entrySet()
                .stream()
                .sorted(Map.Entry.<Sides, Integer>comparingByValue()
                        .reversed()
                        .thenComparingInt(one -> Integer.bitCount(one.getKey().both()))
                        // The amount of a line follows its price, and has the same sum while each quantity is one.
                        .thenComparingInt(one -> -one.getKey().both()))
                .flatMap(one -> addition(side(one.getKey().one()), side(one.getKey().other())).stream())
                .limit(MAX_OF_EACH_KIND)
                .toList();
    }

    private long cents(Expression operand, Figures row) {
        return new RuleCheck(new Rule(operand, operand), fields).value(operand, row, Map.of())
                .map(amount -> Math.round(amount.value().doubleValue() * CENTS))
                .orElse(0L);
    }

    /** Groups the sums of one, two and three operands by their values. Two sums in one group are an equation. */
    private void countEqualSides(long[] cents, Map<Sides, Integer> counts) {
        var small = new HashMap<Long, List<Integer>>();
        var present = IntStream.range(0, cents.length).filter(at -> cents[at] != 0).toArray();
        for (int first = 0; first < present.length; first++) {
            for (int second = first; second < present.length; second++) {
                int side = 1 << present[first] | 1 << present[second];
                long sum = cents[present[first]] + (second == first ? 0 : cents[present[second]]);
                var equal = small.computeIfAbsent(sum, _ -> new ArrayList<>());
                count(side, sum, equal, counts);
                equal.add(side);
            }
        }
        for (int first = 0; first < present.length; first++) {
            for (int second = first + 1; second < present.length; second++) {
                for (int third = second + 1; third < present.length; third++) {
                    long sum = cents[present[first]] + cents[present[second]] + cents[present[third]];
                    count(1 << present[first] | 1 << present[second] | 1 << present[third], sum,
                            small.getOrDefault(sum, List.of()), counts);
                }
            }
        }
    }

    private void count(int side, long sum, List<Integer> equal, Map<Sides, Integer> counts) {
        // Small whole numbers fulfil thousands of long equations by chance.
        int most = sum % CENTS == 0 && Math.abs(sum) <= 2 * SINGLE_DIGIT_CENTS
                ? 3
                : operands.size() <= MAX_OPERANDS_FOR_FIVE_TERMS ? 5 : 4;
        for (int other : equal) {
            if ((side & other) == 0 && Integer.bitCount(side | other) <= most) {
                counts.merge(new Sides(Math.min(side, other), Math.max(side, other)), 1, Integer::sum);
            }
        }
    }

    /** Returns the operands of a side, beginning with the one that is usually the largest. The others are those that may be empty. */
    private List<Expression> side(int bits) {
        return IntStream.range(0, operands.size())
                .filter(at -> (bits & 1 << at) != 0)
                .mapToObj(operands::get)
                .sorted(Comparator.comparingDouble(operand -> -sizes.getOrDefault(operand, 0.0)))
                .toList();
    }

    /** Solves an equation for the field that is most likely its result. Two equal fields are no sum, and neither are sums without a field. */
    private Optional<Rule> addition(List<Expression> one, List<Expression> other) {
        long sums = Stream.concat(one.stream(), other.stream()).filter(Sum.class::isInstance).count();
        if (sums > 2 || sums == 0 && one.size() + other.size() == 2) {
            return Optional.empty();
        }
        return Stream.of(one, other)
                .flatMap(side -> side.stream().filter(Field.class::isInstance).limit(1))
                .max(Comparator.<Expression, Boolean>comparing(field -> List.of(one, other).contains(List.of(field)))
                        .thenComparingInt(operands::indexOf))
                .map(result -> one.contains(result) ? solved(other, one, result) : solved(one, other, result));
    }

    private Rule solved(List<Expression> added, List<Expression> subtracted, Expression result) {
        // An opening balance comes first even if it is small, because its absence does not mean that it is zero.
        var first = added.getFirst() instanceof Sum sum
                && (hasBothSigns(sum) || subtracted.stream().anyMatch(Sum.class::isInstance))
                        ? added.stream().filter(Field.class::isInstance).findFirst().orElse(sum)
                        : added.getFirst();
        var left = first;
        for (var term : added) {
            left = term.equals(first) ? left : new Operation(left, '+', term);
        }
        for (var term : subtracted) {
            left = term.equals(result) ? left : new Operation(left, '-', term);
        }
        return new Rule(left, result);
    }

    /** Whether the list is that of a statement, in which at least a quarter of the amounts are negative. */
    private boolean hasBothSigns(Sum sum) {
        var summed = fields.scopeOf(sum.summand());
        return rows.stream()
                .flatMap(row -> row.all(summed).limit(MAX_ROWS))
                .mapToInt(element -> cents(sum.summand(), element) < 0 ? 1 : 0)
                .average()
                .orElse(0) >= 0.25;
    }

    /** Returns equations such as {@code lines.quantity * lines.price = lines.amount}. */
    List<Rule> multiplications() {
        var counts = new LinkedHashMap<Rule, Integer>();
        var products = products(own).toList();
        for (var row : rows) {
            var byValue = own.stream()
                    .filter(field -> number(field, row) != 0)
                    .collect(Collectors.groupingBy(field -> Math.round(number(field, row) * CENTS)));
            for (var product : products) {
                double left = number((Field) product.left(), row);
                double right = number((Field) product.right(), row);
                if (left != 1 && right != 1) {
                    byValue.getOrDefault(Math.round(left * right * CENTS), List.of())
                            .stream()
                            .filter(result -> product.operands().noneMatch(result::equals))
                            .forEach(result -> counts.merge(new Rule(product, result), 1, Integer::sum));
                }
            }
        }
        return mostFrequent(counts, MAX_OF_EACH_KIND);
    }

    private static double number(Field field, Figures row) {
        var value = row.value(field.name());
        return value == null ? 0 : value.doubleValue();
    }

    private static <T> List<T> mostFrequent(Map<T, Integer> counts, int limit) {
        return counts.keySet()
                .stream()
                .sorted(Comparator.comparingInt(key -> -counts.getOrDefault(key, 0)))
                .limit(limit)
                .toList();
    }

    /** Returns equations such as {@code previous(lines.balance) + lines.credit - lines.debit = lines.balance}. */
    List<Rule> runningBalances() {
        var counts = new LinkedHashMap<Change, Integer>();
        sample.stream().flatMap(record -> record.lists(scope)).limit(MAX_ROWS).forEach(list -> {
            for (int at = 1; at < Math.min(list.size(), MAX_ROWS); at++) {
                countChanges(list.get(at - 1), list.get(at), counts);
                countChanges(list.get(at), list.get(at - 1), counts);
            }
        });
        var changes = mostFrequent(counts, (int) Math.sqrt(MAX_OF_EACH_KIND));
        var rules = new ArrayList<Rule>();
        for (var first : changes) {
            var left = new Operation(new Previous(first.balance()), first.operator(), first.amount());
            rules.add(new Rule(left, first.balance()));
            changes.stream()
                    .filter(second -> second.balance().equals(first.balance())
                            && !second.amount().equals(first.amount())
                            && first.operator() <= second.operator())
                    .forEach(second -> rules
                            .add(new Rule(new Operation(left, second.operator(), second.amount()), first.balance())));
        }
        return rules;
    }

    private void countChanges(Figures earlier, Figures later, Map<Change, Integer> counts) {
        for (var balance : own) {
            long change = Math.round((number(balance, later) - number(balance, earlier)) * CENTS);
            if (change == 0 || earlier.value(balance.name()) == null || later.value(balance.name()) == null) {
                continue;
            }
            for (var amount : own) {
                long cents = Math.round(number(amount, later) * CENTS);
                if (Math.abs(cents) == Math.abs(change) && !amount.equals(balance)) {
                    counts.merge(new Change(balance, cents == change ? '+' : '-', amount), 1, Integer::sum);
                }
            }
        }
    }
}
