package io.claudeflow.swarm.spec.monitoring;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** The functions and aggregations that both Prometheus 2.42 and 3 have, with the types of their arguments. */
final class PromQlFunctions {
    /** Signatures: {@code v} is an instant vector, {@code r} a range vector, {@code n} a scalar and {@code s} a string. */
    private static final Map<String, Pattern> FUNCTIONS = table("""
            v abs absent acos acosh asin asinh atan atanh ceil cos cosh deg exp floor histogram_count histogram_sum ln
            v log10 log2 rad scalar sgn sin sinh sort sort_desc sqrt tan tanh timestamp
            v? day_of_month day_of_week day_of_year days_in_month hour minute month year
            r absent_over_time avg_over_time changes count_over_time delta deriv idelta increase irate last_over_time
            r max_over_time min_over_time present_over_time rate resets stddev_over_time stdvar_over_time sum_over_time
            (?:) pi time
            n vector
            vn clamp_max clamp_min
            vn? round
            vnn clamp
            nv histogram_quantile
            nnv histogram_fraction
            nr quantile_over_time
            rn predict_linear
            vssss label_replace
            vsss* label_join
            """);
    private static final Map<String, Pattern> AGGREGATIONS = table("""
            v avg count group max min stddev stdvar sum
            nv bottomk quantile topk
            sv count_values
            """);
    private static final Set<String> SCALARS = Set.of("pi", "scalar", "time");

    private PromQlFunctions() {}

    /** The type of an expression. */
    enum Type {
        VECTOR("v", "an instant vector"),
        RANGE("r", "a range vector"),
        SCALAR("n", "a number"),
        STRING("s", "a string");

        private final String letter;
        private final String words;

        Type(String letter, String words) {
            this.letter = letter;
            this.words = words;
        }

        @Override
        public String toString() {
            return words;
        }
    }

    private static Map<String, Pattern> table(String rows) {
        var table = new HashMap<String, Pattern>();
        rows.lines()
                .map(row -> List.of(row.split(" ")))
                .forEach(
                        row -> row.subList(1, row.size())
                                .forEach(name -> table.put(name, Pattern.compile(row.getFirst()))));
        return Map.copyOf(table);
    }

    static boolean aggregates(String name) {
        return AGGREGATIONS.containsKey(name);
    }

    /** The type of a call. Throws IllegalArgumentException if there is no such function for these arguments. */
    static Type result(String name, List<Type> arguments) {
        var signature = FUNCTIONS.getOrDefault(name, AGGREGATIONS.get(name));
        if (signature == null) {
            throw new IllegalArgumentException(name + " is not a function of both Prometheus 2.42 and 3");
        }
        if (!signature.matcher(arguments.stream().map(type -> type.letter).collect(Collectors.joining())).matches()) {
            var hint = signature.pattern().contains("r") ? "; it needs a range such as [5m]" : "";
            throw new IllegalArgumentException(name + " does not take " + (arguments.isEmpty()
                    ? "no argument"
                    : arguments.stream().map(Type::toString).collect(Collectors.joining(", "))) + hint);
        }
        return SCALARS.contains(name) ? Type.SCALAR : Type.VECTOR;
    }
}
