package io.claudeflow.swarm.documents.convert;

import static io.claudeflow.swarm.documents.convert.OfficeXml.all;
import static io.claudeflow.swarm.documents.convert.OfficeXml.child;
import static io.claudeflow.swarm.documents.convert.OfficeXml.children;
import static io.claudeflow.swarm.documents.convert.OfficeXml.count;

import io.claudeflow.swarm.documents.Gaps;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.poi.ss.usermodel.DateUtil;
import org.apache.poi.ss.util.NumberToTextConverter;
import org.w3c.dom.Document;
import org.w3c.dom.Element;

/** Writes a chart of Word or PowerPoint as tables, from the copy of its data that the chart has (ECMA-376 part 1, 21.2). */
final class ChartText {
    static final String UNREAD = Gaps.possible(
            "the model did not get all values of a chart, because the file has no copy of them or the kind of chart is not supported; save the file as a PDF");

    private final boolean datesFrom1904;
    /** Series with the same categories share a table. Points have indexes, because those without a value are left out. */
    private final Map<Map<Integer, String>, List<Column>> tables = new LinkedHashMap<>();
    private final List<String> notes = new ArrayList<>();
    private boolean lacksData;

    private record Column(String heading, Map<Integer, String> values) {}

    private ChartText(boolean datesFrom1904) {
        this.datesFrom1904 = datesFrom1904;
    }

    static String of(Document xml, Consumer<String> warnings) {
        var root = xml.getDocumentElement();
        var chart = new ChartText(
                child(root, "date1904").filter(flag -> !flag.getAttribute("val").matches("0|false")).isPresent());
        var plotsAndAxes = child(root, "chart", "plotArea").map(area -> children(area, "*")).orElse(List.of());
        plotsAndAxes.forEach(axis -> text(axis, "title").ifPresent(title -> chart.notes.add("Axis: " + title)));
        var series = plotsAndAxes.stream().flatMap(plot -> children(plot, "ser").stream()).toList();
        for (int at = 0; at < series.size(); at++) {
            chart.add(series.get(at), text(series.get(at), "tx").orElse("Series " + (at + 1)));
        }
        if (chart.lacksData || series.isEmpty()) {
            warnings.accept(UNREAD);
        }
        var corner = series.stream().anyMatch(one -> child(one, "yVal").isPresent()) ? "x" : "";
        return write(text(root, "chart", "title").orElse(""), chart.notes,
                chart.tables.entrySet().stream().map(table -> rows(corner, table.getKey(), table.getValue())).toList());
    }

    /** The form in which a model gets any chart. */
    static String write(String title, List<String> notes, List<List<List<String>>> tables) {
        var text = new MarkdownText();
        text.append(title.isEmpty() ? "[chart]" : "[chart: " + title + "]");
        notes.forEach(note -> text.append("\n" + note));
        tables.forEach(text::table);
        return text.toString();
    }

    private void add(Element series, String name) {
        // A series without categories is drawn on those of the others.
        var categories = child(series, "cat").or(() -> child(series, "xVal"))
                .or(() -> children(series.getParentNode(), "ser").stream()
                        .flatMap(other -> child(other, "cat").stream())
                        .findFirst())
                .map(this::points)
                .orElse(Map.of());
        var columns = tables.computeIfAbsent(categories, _ -> new ArrayList<>());
        columns.add(new Column(name,
                child(series, "val").or(() -> child(series, "yVal")).map(this::points).orElse(Map.of())));
        child(series, "bubbleSize").ifPresent(sizes -> columns.add(new Column(name + " (size)", points(sizes))));
        all(series, "datalabelsRange").forEach(labels -> columns.add(new Column(name + " (label)", points(labels))));
        for (var label : all(series, "dLbl")) {
            int index = child(label, "idx").map(point -> count(point.getAttribute("val"))).orElse(0);
            text(label, "tx").ifPresent(
                    text -> notes.add("Label of " + name + " at " + category(categories, index) + ": " + text));
        }
    }

    private Map<Integer, String> points(Element data) {
        lacksData |= !all(data, "f").isEmpty() && all(data, "pt").isEmpty() && all(data, "ptCount").isEmpty();
        var format = all(data, "formatCode").stream().map(Element::getTextContent).findFirst().orElse("");
        var levels = all(data, "lvl");
        var points = pointsOfLevel(levels.isEmpty() ? data : levels.getFirst(), format);
        // An outer category, such as the year of four quarters, is stored only at its first point.
        levels.stream().skip(1).map(level -> pointsOfLevel(level, format)).forEach(outer -> {
            outer.keySet().forEach(index -> points.putIfAbsent(index, ""));
            points.replaceAll((index, inner) -> Optional.ofNullable(outer.floorEntry(index))
                    .map(group -> group.getValue() + (inner.isEmpty() ? "" : " / " + inner))
                    .orElse(inner));
        });
        return points;
    }

    private NavigableMap<Integer, String> pointsOfLevel(Element level, String format) {
        var points = new TreeMap<Integer, String>();
        for (var point : all(level, "pt")) {
            var value = point.getTextContent().strip();
            points.put(count(point.getAttribute("idx")), point.getParentNode().getLocalName().startsWith("num")
                    ? number(value, point.hasAttribute("formatCode") ? point.getAttribute("formatCode") : format,
                            datesFrom1904)
                    : value);
        }
        return points;
    }

    /** The format only tells dates, times and percentages from other numbers, so that nothing is rounded. */
    static String number(String value, String format, boolean datesFrom1904) {
        if (!value.matches("-?[0-9]{1,30}(\\.[0-9]+)?([eE][-+]?[0-9]{1,2})?")) {
            return value;
        }
        double number = Double.parseDouble(value);
        var codes = format.replaceAll("\"[^\"]*\"|\\\\.|\\[[^]]*]", "").toLowerCase(Locale.ROOT);
        if (DateUtil.isADateFormat(-1, format) && number >= 0 && number < Integer.MAX_VALUE) {
            if (codes.matches("[^dy]*[:hs][^dy]*")) {
                long seconds = Math.round(number * DateUtil.SECONDS_PER_DAY);
                return String.format(Locale.ROOT, "%d:%02d:%02d", seconds / 3600, seconds / 60 % 60, seconds % 60);
            }
            return DateUtil.getLocalDateTime(number, datesFrom1904, true)
                    .toString()
                    .replaceFirst("T00:00$", "")
                    .replace('T', ' ');
        }
        return codes.contains("%")
                ? NumberToTextConverter.toText(number * 100) + "%"
                : NumberToTextConverter.toText(number);
    }

    private static List<List<String>> rows(String corner, Map<Integer, String> categories, List<Column> columns) {
        var indexes = new TreeSet<>(categories.keySet());
        columns.forEach(column -> indexes.addAll(column.values().keySet()));
        var rows = new ArrayList<List<String>>();
        rows.add(Stream.concat(Stream.of(corner), columns.stream().map(Column::heading)).toList());
        for (int index : indexes) {
            rows.add(Stream.concat(Stream.of(category(categories, index)),
                    columns.stream().map(column -> column.values().getOrDefault(index, ""))).toList());
        }
        return rows;
    }

    private static String category(Map<Integer, String> categories, int index) {
        return categories.isEmpty() ? Integer.toString(index + 1) : categories.getOrDefault(index, "");
    }

    /** A title or a name, which is typed text or the copy of a cell. */
    private static Optional<String> text(Element parent, String... path) {
        return child(parent, path).map(holder -> Stream.concat(all(holder, "v").stream().map(Element::getTextContent),
                all(holder, "p").stream()
                        .map(line -> all(line, "t").stream()
                                .map(Element::getTextContent)
                                .collect(Collectors.joining())))
                .distinct()
                .collect(Collectors.joining(" "))
                .strip()).filter(text -> !text.isEmpty());
    }
}
