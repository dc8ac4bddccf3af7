package io.claudeflow.swarm.kit.metrics;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The metrics of one service: the families that it declares, with exactly their names, and the {@link ProcessMeters}.
 *
 * <p>A label has at most {@value #MAX_LABEL_VALUES} values per family; later ones are counted as {@value #OTHER}, so that names that users
 * choose cannot fill the memory. An undeclared family or a wrong number of label values is an internal error, and throws
 * IllegalArgumentException. Any thread.
 */
public final class Metrics {
    public static final int MAX_LABEL_VALUES = 1_000;
    public static final String OTHER = "other";
    public static final Family EVENT_LOOP_LAG = Family.gauge("swarm_event_loop_lag_seconds", "seconds",
            "The longest time that a timer on the event loop came late, of the last 10 to 20 s.");

    /** By name, because hashing a family would be slow: its hash includes all its texts. */
    private final Map<String, Series> families = new LinkedHashMap<>();

    /** Metrics of those families, and of {@link #EVENT_LOOP_LAG}. */
    public Metrics(List<Family> families) {
        Stream.concat(families.stream(), Stream.of(EVENT_LOOP_LAG)).forEach(family -> {
            if (this.families.put(family.name(), new Series(family)) != null) {
                throw new IllegalArgumentException(family.name() + ": is declared twice");
            }
        });
    }

    /** Adds to a counter. */
    public void add(Family family, double amount, String... labels) {
        series(family).add(amount, labels);
    }

    /** Adds an observation to a histogram, in the family's unit. */
    public void observe(Family family, double value, String... labels) {
        series(family).observe(value, labels);
    }

    /**
     * Reads the values of a gauge or counter at every scrape, instead of storing them. Replaces an earlier source.
     *
     * @param source returns all values by their label values; must be fast, and is called on any thread
     */
    public void read(Family family, Supplier<Map<List<String>, Double>> source) {
        series(family).read(source);
    }

    /** The same for a histogram without labels. While the source returns null, there is no series. */
    public void read(Family family, Distribution.Source source) {
        series(family).read(source);
    }

    /** All metrics in Prometheus' text format, version 0.0.4. Takes some milliseconds, the first time more: do not call on event loops. */
    public String scrape() {
        return families.values().stream().map(Series::text).collect(Collectors.joining()) + ProcessMeters.scrape();
    }

    private Series series(Family family) {
        var series = families.get(family.name());
        if (series == null || !series.of(family)) {
            throw new IllegalArgumentException(family.name() + ": is not declared");
        }
        return series;
    }
}
