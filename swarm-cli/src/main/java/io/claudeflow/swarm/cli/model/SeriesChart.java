package io.claudeflow.swarm.cli.model;

import com.fasterxml.jackson.databind.JsonNode;
import io.claudeflow.swarm.tables.series.SeriesFile;
import java.util.Arrays;
import java.util.DoubleSummaryStatistics;
import java.util.List;
import java.util.Locale;
import java.util.stream.DoubleStream;
import java.util.stream.IntStream;

/** Draws a series as SVG, with its forecast or its anomalies. */
final class SeriesChart {
    private static final int WIDTH = 820;
    private static final int HEIGHT = 280;
    /** A forecast is drawn after this many horizons of the past at most, so that it stays visible. */
    private static final int HORIZONS = 8;

    private final SeriesFile.Series series;
    private final int from;
    private final int to;
    private final DoubleSummaryStatistics range;

    /** @param further values beyond the series that have to fit */
    private SeriesChart(SeriesFile.Series series, int from, int to, DoubleStream further) {
        this.series = series;
        this.from = from;
        this.to = to;
        range = DoubleStream.concat(Arrays.stream(series.values()).skip(from), further).summaryStatistics();
    }

    public static String forecast(SeriesFile.Series series, JsonNode forecast) {
        var low = level(forecast, SeriesPrinter.LOW);
        var high = level(forecast, SeriesPrinter.HIGH);
        var median = level(forecast, SeriesPrinter.MEDIAN);
        int end = series.values().length;
        var chart = new SeriesChart(series, Math.max(0, end - Math.max(WIDTH / HORIZONS, HORIZONS * low.length)),
                end + low.length - 1,
                DoubleStream.concat(Arrays.stream(low), Arrays.stream(high)));
        var last = chart.point(end - 1, series.values()[end - 1]);
        return chart.svg("forecast with the band from 10 % to 90 %", "<polygon fill=\"#f5d9c8\" points=\"" + last + " "
                + String.join(" ", chart.points(end, high)) + " " + String.join(" ", chart.points(end, low).reversed())
                + "\"/><polyline fill=\"none\" stroke=\"#b3401a\" stroke-width=\"2\" points=\"" + last + " "
                + String.join(" ", chart.points(end, median)) + "\"/>");
    }

    public static String patterns(SeriesFile.Series series, JsonNode patterns) {
        var chart = new SeriesChart(series, 0, series.values().length - 1, DoubleStream.empty());
        var marks = new StringBuilder();
        patterns.path("changePoints")
                .forEach(index -> marks.append("<path stroke=\"#777\" stroke-dasharray=\"4\" d=\"M%s v%s\"/>"
                        .formatted(chart.point(index.asInt(), chart.range.getMax()), HEIGHT)));
        patterns.path("anomalies")
                .forEach(one -> marks.append(
                        "<circle r=\"6\" fill=\"none\" stroke=\"#b3401a\" stroke-width=\"2\" transform=\"translate(%s)\"/>"
                                .formatted(chart.point(one.path("index").asInt(), one.path("value").asDouble()))));
        return chart.svg("anomalies (circles) and change points (dashed)", marks.toString());
    }

    private static double[] level(JsonNode forecast, String level) {
        return forecast.path("quantiles").path(level).valueStream().mapToDouble(JsonNode::asDouble).toArray();
    }

    private String svg(String subject, String marks) {
        var title = series.name()
                .replace("&", "&amp;")
                .replace("<", "&lt;")
                .replace(">", "&gt;")
                .replaceAll("\\p{Cntrl}", " ") + ": " + subject;
        return """
                <svg xmlns="http://www.w3.org/2000/svg" viewBox="0 0 960 350" font-family="sans-serif" font-size="13">
                <title>%s</title><rect width="100%%" height="100%%" fill="white"/>
                <g transform="translate(110 36)"><text y="-14" font-weight="bold">%s</text><rect width="820" height="280" fill="#f4f5f7"/>
                <polyline fill="none" stroke="#235d92" points="%s"/>
                %s
                <text x="-8" y="10" text-anchor="end">%s</text><text x="-8" y="280" text-anchor="end">%s</text>
                <text y="300">%s</text><text x="410" y="300" text-anchor="middle">%s</text><text x="820" y="300" text-anchor="end">%s</text>
                </g></svg>
                """
                .formatted(title, title,
                        String.join(" ",
                                points(from, Arrays.copyOfRange(series.values(), from, series.values().length))),
                        marks,
                        SeriesPrinter.number(range.getMax()), SeriesPrinter.number(range.getMin()),
                        series.axis().label(from),
                        series.axis().label((from + to) / 2), series.axis().label(to));
    }

    private List<String> points(int firstStep, double[] values) {
        return IntStream.range(0, values.length).mapToObj(at -> point(firstStep + at, values[at])).toList();
    }

    private String point(int step, double value) {
        double height = range.getMax() - range.getMin();
        return String.format(Locale.ROOT, "%.1f,%.1f", (double) WIDTH * (step - from) / (to - from),
                HEIGHT * (height > 0 ? (range.getMax() - value) / height : 0.5));
    }
}
