package io.claudeflow.swarm.kit.metrics;

import io.prometheus.metrics.core.datapoints.CounterDataPoint;
import io.prometheus.metrics.core.datapoints.DistributionDataPoint;
import io.prometheus.metrics.core.metrics.Counter;
import io.prometheus.metrics.core.metrics.CounterWithCallback;
import io.prometheus.metrics.core.metrics.GaugeWithCallback;
import io.prometheus.metrics.core.metrics.Histogram;
import io.prometheus.metrics.core.metrics.MetricWithFixedMetadata;
import io.prometheus.metrics.expositionformats.PrometheusTextFormatWriter;
import io.prometheus.metrics.model.registry.Collector;
import io.prometheus.metrics.model.snapshots.ClassicHistogramBuckets;
import io.prometheus.metrics.model.snapshots.HistogramSnapshot;
import io.prometheus.metrics.model.snapshots.HistogramSnapshot.HistogramDataPointSnapshot;
import io.prometheus.metrics.model.snapshots.MetricSnapshots;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BiConsumer;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.DoubleStream;
import org.jspecify.annotations.Nullable;

/** The time series of one family. Prometheus' client, which Micrometer uses too, counts them and writes their text. */
final class Series {
    private static final String TOTAL = "_total";

    private final Family family;
    /** The values seen so far, by label position. */
    private final List<Set<String>> values = new ArrayList<>();
    private final @Nullable Counter counter;
    private final @Nullable Histogram histogram;
    private final Map<List<String>, CounterDataPoint> counted = new ConcurrentHashMap<>();
    private final Map<List<String>, DistributionDataPoint> observed = new ConcurrentHashMap<>();
    private volatile @Nullable Collector collector;

    Series(Family family) {
        this.family = family;
        family.labels().forEach(_ -> values.add(ConcurrentHashMap.newKeySet()));
        counter = family.kind() == Family.Kind.COUNTER ? described(Counter.builder()).withoutExemplars().build() : null;
        histogram = family.kind() == Family.Kind.HISTOGRAM
                ? described(Histogram.builder()).withoutExemplars().classicOnly().classicUpperBounds(bounds()).build()
                : null;
        collector = counter != null ? counter : histogram;
    }

    private <B extends MetricWithFixedMetadata.Builder<B, ?>> B described(B builder) {
        return builder.name(family.name())
                .help(family.description())
                .labelNames(family.labels().toArray(String[]::new));
    }

    private double[] bounds() {
        return DoubleStream.concat(family.buckets().stream().mapToDouble(Double::doubleValue),
                DoubleStream.of(Double.POSITIVE_INFINITY)).toArray();
    }

    boolean of(Family other) {
        return family == other || family.equals(other);
    }

    void add(double amount, String... labels) {
        if (counter == null) {
            throw new IllegalArgumentException(family.name() + ": is not a counter");
        }
        point(counted, labels, counter::labelValues).inc(amount);
    }

    void observe(double value, String... labels) {
        if (histogram == null) {
            throw new IllegalArgumentException(family.name() + ": is not a histogram");
        }
        point(observed, labels, histogram::labelValues).observe(value);
    }

    /** Requests update their series, so a known one takes a single lookup. */
    private <P> P point(Map<List<String>, P> known, String[] labels, Function<String[], P> create) {
        var point = known.get(Arrays.asList(labels));
        return point != null
                ? point
                : known.computeIfAbsent(capped(List.of(labels), values),
                        kept -> create.apply(kept.toArray(String[]::new)));
    }

    void read(Supplier<Map<List<String>, Double>> source) {
        collector = switch (family.kind()) {
            case COUNTER -> described(CounterWithCallback.builder()).callback(to -> read(source, to::call)).build();
            case GAUGE -> described(GaugeWithCallback.builder()).callback(to -> read(source, to::call)).build();
            case HISTOGRAM ->
                throw new IllegalArgumentException(family.name() + ": a histogram takes observations only");
        };
    }

    private void read(Supplier<Map<List<String>, Double>> source, BiConsumer<Double, String[]> to) {
        var sums = new HashMap<List<String>, Double>();
        // A source may drop label values, so these count towards the limit for one scrape only.
        var present = family.labels().stream().<Set<String>>map(_ -> new HashSet<>()).toList();
        source.get().forEach((labels, value) -> sums.merge(capped(labels, present), value, Double::sum));
        sums.forEach((labels, value) -> to.accept(value, labels.toArray(String[]::new)));
    }

    void read(Distribution.Source source) {
        if (histogram == null || !family.labels().isEmpty()) {
            throw new IllegalArgumentException(family.name() + ": is not a histogram without labels");
        }
        collector = () -> {
            var snapshot = HistogramSnapshot.builder().name(family.name()).help(family.description());
            var counts = source.get();
            if (counts != null) {
                snapshot.dataPoint(HistogramDataPointSnapshot.builder()
                        .classicHistogramBuckets(ClassicHistogramBuckets.of(bounds(),
                                counts.counts().stream().mapToLong(Long::longValue).toArray()))
                        .sum(counts.sum())
                        .build());
            }
            return snapshot.build();
        };
    }

    private List<String> capped(List<String> labels, List<Set<String>> admitted) {
        if (labels.size() != family.labels().size()) {
            throw new IllegalArgumentException(
                    family.name() + ": has labels " + family.labels() + ", but got values " + labels);
        }
        var kept = new ArrayList<String>(labels.size());
        for (int i = 0; i < labels.size(); i++) {
            var seen = admitted.get(i);
            var value = labels.get(i);
            boolean known = seen.contains(value) || seen.size() < Metrics.MAX_LABEL_VALUES && seen.add(value);
            kept.add(known ? value : Metrics.OTHER);
        }
        return kept;
    }

    /** The client appends {@code _total} to the name of every counter; the specification has one without it. */
    String text() {
        var current = collector;
        if (current == null) {
            return "";
        }
        var bytes = new ByteArrayOutputStream();
        try {
            PrometheusTextFormatWriter.create().write(bytes, MetricSnapshots.of(current.collect()));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        var text = bytes.toString(StandardCharsets.UTF_8);
        return counter == null || family.name().endsWith(TOTAL)
                ? text
                : text.replaceAll("(?md)^((?:# HELP |# TYPE )?" + family.name() + ")" + TOTAL, "$1");
    }
}
