package io.claudeflow.swarm.tables.table;

import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * A unit of time or size after a number, as dashboards export them.
 *
 * @param base the unit into which it is converted
 */
record Unit(String name, String base, double factor) {
    private static final Pattern AFTER_NUMBER = Pattern.compile("(.*[0-9]) ?(\\p{L}+)(/s|)");
    private static final Map<String, Double> SECONDS = Map.of("ns", 1e-9, "us", 1e-6, "\u00b5s", 1e-6, "\u03bcs", 1e-6,
            "ms", 1e-3, "s", 1.0, "min", 60.0, "mins", 60.0, "h", 3_600.0, "hours", 3_600.0);
    private static final Pattern BYTES = Pattern.compile("([kKMGTP]i?)?B");

    static Optional<Unit> of(String cell) {
        var parts = AFTER_NUMBER.matcher(cell);
        if (!parts.matches()) {
            return Optional.empty();
        }
        var name = parts.group(2);
        var rate = parts.group(3);
        if (BYTES.matcher(name).matches()) {
            return Optional.of(new Unit(name + rate, "B" + rate, Math.pow(name.contains("i") ? 1_024 : 1_000,
                    "BKMGTP".indexOf(Character.toUpperCase(name.charAt(0))))));
        }
        return Optional.ofNullable(SECONDS.get(name)).map(factor -> new Unit(name + rate, "s" + rate, factor));
    }

    static String removed(String cell) {
        return of(cell).map(unit -> cell.substring(0, cell.length() - unit.name().length())).orElse(cell);
    }
}
