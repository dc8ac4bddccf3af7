package io.claudeflow.swarm.jobs.table.sums;

import io.claudeflow.swarm.jobs.table.sums.Expression.Previous;
import io.claudeflow.swarm.jobs.table.sums.Expression.Sum;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Chooses the rules that a sample of a table shows. Of several equations that say nearly the same, it takes the one that holds most often. */
final class RuleFinder {
    private final NumberFields fields;
    private final List<Figures> sample;
    private final List<RuleCheck> kept;
    private final List<RuleCheck> dropped;
    private final List<RuleCheck> taken;
    private final List<RuleCheck> found = new ArrayList<>();

    /** The rules of one kind compete with each other. The kinds are chosen in this order. */
    private enum Kind {
        ADDITION,
        SUM_OF_LIST,
        MULTIPLICATION,
        RUNNING_BALANCE;

        static Kind of(RuleCheck check) {
            if (check.isRunning()) {
                return RUNNING_BALANCE;
            } else if (!check.rule().all(Sum.class).isEmpty()) {
                return SUM_OF_LIST;
            }
            return check.multiplies() ? MULTIPLICATION : ADDITION;
        }
    }

    private RuleFinder(NumberFields fields, List<Figures> sample, List<RuleCheck> stated, List<RuleCheck> dropped,
            List<RuleCheck> kept) {
        this.fields = fields;
        this.sample = sample;
        this.kept = kept;
        this.dropped = dropped;
        taken = new ArrayList<>(stated);
        taken.addAll(dropped);
    }

    /**
     * Returns neither the rules that a person has stated or dropped, nor their variants.
     *
     * @param kept the rules that an earlier run has found. They need no evidence, and give way only to a variant that holds more often
     */
    static List<RuleCheck> find(NumberFields fields, List<Figures> sample, List<RuleCheck> stated,
            List<RuleCheck> dropped, List<RuleCheck> kept) {
        var finder = new RuleFinder(fields, sample, stated, dropped, kept);
        fields.scopes().forEach(finder::findIn);
        return finder.found;
    }

    private void findIn(String scope) {
        var candidates = new Candidates(fields, scope, sample);
        var proposed = Stream.of(candidates.additions(), candidates.multiplications(), candidates.runningBalances())
                .flatMap(List::stream)
                .map(rule -> new RuleCheck(rule, fields));
        var all = Stream.concat(kept.stream(), proposed).filter(check -> check.scope().equals(scope)).toList();
        for (var kind : Kind.values()) {
            var related = operands(scope, Kind.ADDITION);
            all.stream()
                    .filter(check -> Kind.of(check) == kind)
                    .map(check -> new Evidence(check, fields, sample))
                    .sorted(Comparator.comparing((Evidence one) -> isRoundabout(one.check(), related))
                            .thenComparingLong(one -> -one.holding())
                            .thenComparing(one -> !kept.contains(one.check()))
                            .thenComparingLong(one -> one.check().rule().names().count()))
                    .forEachOrdered(evidence -> consider(evidence, kind, candidates));
        }
    }

    /** Once {@code net + tax = total} is a rule, {@code sum(lines.amount) + tax = total} is a long way to say {@code sum(lines.amount) = net}. */
    private static boolean isRoundabout(RuleCheck check, Set<Expression> related) {
        return check.rule().operands().stream().filter(related::contains).count() > 1;
    }

    private void consider(Evidence evidence, Kind kind, Candidates candidates) {
        var check = evidence.check();
        var own = check.rule().operands();
        var covered = operands(check.scope(), kind);
        boolean isNew = switch (kind) {
            case ADDITION, MULTIPLICATION -> !covered.containsAll(own)
                    && rivals(check.scope(), kind).noneMatch(rival -> own.containsAll(rival.rule().operands()));
            case SUM_OF_LIST -> Collections.disjoint(covered, check.rule().all(Sum.class))
                    && rivals(check.scope(), kind)
                            .noneMatch(rival -> !dropped.contains(rival) && hasSameAim(rival, check));
            case RUNNING_BALANCE -> Collections.disjoint(covered, check.rule().all(Previous.class));
        };
        if (kind == Kind.SUM_OF_LIST) {
            // Only a sum makes such a rule new, so all fields count as covered.
            covered.addAll(fields.in(check.scope()));
        }
        if (isNew && (kept.contains(check) || evidence.provesRule(candidates.logOfTried(check.rule()), covered,
                new SumVariants(check,
                        rivals(check.scope(), Kind.ADDITION).filter(rival -> !dropped.contains(rival)).toList(),
                        fields)))) {
            taken.add(check);
            found.add(check);
        }
    }

    /** Whether both rules compute the same field from the same list. */
    private boolean hasSameAim(RuleCheck one, RuleCheck other) {
        return one.result().equals(other.result()) && summedLists(one).equals(summedLists(other));
    }

    private Set<String> summedLists(RuleCheck check) {
        return check.rule()
                .all(Sum.class)
                .stream()
                .map(sum -> fields.scopeOf(sum.summand()))
                .collect(Collectors.toSet());
    }

    private Stream<RuleCheck> rivals(String scope, Kind kind) {
        return taken.stream().filter(check -> check.scope().equals(scope) && Kind.of(check) == kind);
    }

    private Set<Expression> operands(String scope, Kind kind) {
        return rivals(scope, kind).flatMap(check -> check.rule().operands().stream())
                .collect(Collectors.toCollection(HashSet::new));
    }
}
