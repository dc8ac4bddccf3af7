package io.claudeflow.swarm.documents.source;

import io.claudeflow.swarm.documents.source.AnswerValues.Value;
import io.claudeflow.swarm.documents.source.Hits.Hit;
import io.claudeflow.swarm.documents.source.LineShape.Kind;
import io.claudeflow.swarm.documents.source.RowAnchors.Row;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Decides for one field of a list in which row each value stands. A row reaches from its anchor to the next anchor on the side on which the field
 * usually stands. A value on the other side counts too, unless the neighbour on that side has the same value.
 */
final class RowColumn {
    private final List<Row> rows;
    private final String field;
    private final TextLines lines;
    private final Hits hits;
    /** 1: the field stands on or below the anchors; -1: it stands above them. */
    private final int side;
    /** The most lines from one anchor to the next. */
    private final int height;
    /** For each value, the row that has it nearest to its anchor. */
    private final Map<List<Term>, Cell> holders = new HashMap<>();

    /**
     * The place of a value in a row.
     *
     * @param row the index among the rows
     * @param line the index among the {@link TextLines}
     */
    record Cell(int row, Value value, Hit hit, int line) {}

    /** A value of one row, and its place in another row. */
    private record Stray(int row, Value value, Cell place) {}

    RowColumn(List<Row> rows, String field, TextLines lines, Hits hits) {
        this.rows = rows;
        this.field = field;
        this.lines = lines;
        this.hits = hits;
        height = IntStream.range(1, rows.size()).map(row -> anchor(row) - anchor(row - 1)).max().orElse(lines.size());
        side = countBeside(1) >= countBeside(-1) ? 1 : -1;
        filled().forEach(
                row -> cell(row, side, Value::terms).ifPresent(cell -> holders.merge(cell.value().terms(), cell,
                        (first, second) -> distance(second) < distance(first) ? second : first)));
    }

    /** Returns the places that the values have in their own rows, with any sign. */
    List<Cell> cellsWithAnySign() {
        return filled().mapToObj(row -> own(row, Value::terms).or(() -> own(row, Value::anySign)))
                .flatMap(Optional::stream)
                .toList();
    }

    /** Adds the place of each value that is in its own row, and the doubt about each value that is only in another row. */
    void judge(Map<String, Hit> places, Map<String, String> doubts) {
        var strays = new ArrayList<Stray>();
        long distinct = filled().mapToObj(row -> value(row).map(Value::terms)).distinct().count();
        // Any other text may be a heading or a label for several rows, wherever it stands.
        boolean describes = distinct >= Math.max(2, rows.size() - 1) && rows.stream()
                .flatMap(row -> row.values().values().stream())
                .anyMatch(value -> Term.amount(value.terms()).filter(amount -> amount.scale() > 0).isPresent());
        int inRows = 0;
        int elsewhere = 0;
        for (int row : filled().toArray()) {
            var value = value(row).orElseThrow();
            var own = own(row, Value::terms);
            own.ifPresent(cell -> places.put(value.pointer(), cell.hit()));
            if (own.isPresent() && distance(own.get()) <= RowAnchors.REACH) {
                inRows++;
            } else if (hits.count(value.terms()) > 0) {
                elsewhere++;
                if (own.isEmpty() && (describes || !value.isText()) && !hits.isFull(value.terms())) {
                    otherRow(row, value).filter(place -> !sharesLine(row, place))
                            .map(place -> new Stray(row, value, place))
                            .ifPresent(strays::add);
                }
            }
        }
        // Otherwise the field is no column of the table, as a rate of tax that only the summary names.
        boolean isColumn = inRows >= elsewhere
                || strays.size() + inRows > 1 && strays.stream().allMatch(this::hasOwnCell)
                        && 2 * strays.size() >= elsewhere;
        strays.stream()
                .filter(stray -> isColumn && (distinct > 1 || rows.size() == 2 && !stray.value().isZeroOrOne())
                        && (!mayBeLeftOut(stray) || hasOwnCell(stray)))
                .forEach(stray -> doubts.put(stray.value().pointer(), "it is not in its own row, but in the row of "
                        + CheckWarning.name(rows.get(stray.place().row()).element()) + " ("
                        + lines.get(stray.place().line()).place() + ")"));
    }

    /** Whether the other row's line has values for both elements, as a line with the figures of two years does. */
    private boolean sharesLine(int row, Cell place) {
        return !hasSameValue(row, place.row())
                && value(place.row()).filter(its -> hits.has(its.terms(), place.hit().position())).isPresent()
                && rows.get(row)
                        .values()
                        .values()
                        .stream()
                        .anyMatch(value -> value.isText() && hits.has(value.terms(), place.hit().position()));
    }

    private IntStream filled() {
        return IntStream.range(0, rows.size()).filter(row -> value(row).isPresent());
    }

    private Optional<Value> value(int row) {
        return row < 0 || row >= rows.size()
                ? Optional.empty()
                : Optional.ofNullable(rows.get(row).values().get(field));
    }

    private int anchor(int row) {
        return row < 0 ? -1 : row < rows.size() ? rows.get(row).anchor() : lines.size();
    }

    private int distance(Cell cell) {
        return Math.abs(cell.line() - anchor(cell.row()));
    }

    private long countBeside(int step) {
        return filled().mapToObj(row -> cell(row, step, Value::anySign))
                .flatMap(Optional::stream)
                .filter(cell -> distance(cell) == 0
                        || distance(cell) <= RowAnchors.REACH && !hasSameValue(cell.row(), cell.row() + step))
                .count();
    }

    private boolean hasSameValue(int row, int other) {
        return value(other).map(Value::terms).equals(value(row).map(Value::terms));
    }

    /** Counts the values of a row's other fields on a line. */
    private long othersOn(int row, int line) {
        return row < 0 || row >= rows.size()
                ? 0
                : rows.get(row)
                        .values()
                        .values()
                        .stream()
                        .filter(value -> !value.field().equals(field)
                                && hits.has(value.anySign(), lines.position(line)))
                        .count();
    }

    /** Returns the value's nearest place from the anchor on, before the next anchor in that direction. */
    private Optional<Cell> cell(int row, int step, Function<Value, List<Term>> terms) {
        return value(row).flatMap(value -> hits.around(terms.apply(value), lines.position(anchor(row)))
                .map(hit -> new Cell(row, value, hit, lines.indexOf(hit.position())))
                .filter(cell -> step * (cell.line() - anchor(row)) >= 0
                        && step * (anchor(row + step) - cell.line()) > 0)
                .min(Comparator.comparingInt(this::distance)));
    }

    private Optional<Cell> own(int row, Function<Value, List<Term>> terms) {
        return cell(row, side, terms).filter(cell -> !isRepetition(cell))
                .or(() -> cell(row, -side, terms).filter(cell -> distance(cell) <= RowAnchors.REACH
                        && !hasSameValue(row, row - side) && !isRepetition(cell)
                        && othersOn(row - side, cell.line()) <= othersOn(row, cell.line())));
    }

    /** Whether the place only repeats the amount of another row, as the summary below the last row does, while the row has an amount of its own. */
    private boolean isRepetition(Cell cell) {
        if (distance(cell) == 0 || !cell.value().isNumber()) {
            return false;
        }
        if (distance(cell) >= height
                && cell(cell.row(), side, Value::anySign).filter(near -> distance(near) < height).isPresent()) {
            return true;
        }
        return otherRow(cell.row(), cell.value())
                .filter(other -> distance(cell) >= height
                        || distance(other) < distance(cell) && hasSameValue(cell.row(), other.row())
                                && figures(anchor(cell.row()) + side * distance(other)) >= figures(other.line()))
                .filter(other -> othersOn(cell.row(), cell.line()) == 0
                        && hasOwnCell(new Stray(cell.row(), cell.value(), other)))
                .isPresent();
    }

    private long figures(int line) {
        return line < 0 || line >= lines.size() ? 0 : lines.shape(line).figures();
    }

    /** Returns the place of the value in another row. A neighbour is named first. */
    private Optional<Cell> otherRow(int row, Value value) {
        return Stream.of(row + 1, row - 1)
                .filter(other -> hasSameValue(row, other))
                .flatMap(other -> cell(other, side, Value::terms).stream())
                .findFirst()
                .or(() -> Optional.ofNullable(holders.get(value.terms())))
                .filter(cell -> cell.row() != row && isInTable(cell))
                .or(() -> hits.around(value.terms(), lines.position(anchor(row)))
                        .flatMap(hit -> inRow(value, hit).stream())
                        .filter(cell -> cell.row() != row && isInTable(cell) && isRowsOwn(cell))
                        .min(Comparator.comparingInt(cell -> Math.abs(cell.row() - row))));
    }

    private Optional<Cell> inRow(Value value, Hit hit) {
        int line = lines.indexOf(hit.position());
        int found = Collections.binarySearch(rows, new Row("", line, Map.of()),
                Comparator.comparingInt(Row::anchor));
        int row = found >= 0 ? found : -found - (side > 0 ? 2 : 1);
        return row < 0 || row >= rows.size() ? Optional.empty() : Optional.of(new Cell(row, value, hit, line));
    }

    /** An anchor may be a mention of a description in the row before, so a line belongs to a row only if that has a value there, or lacks one. */
    private boolean isRowsOwn(Cell cell) {
        return othersOn(cell.row(), cell.line()) > 0 || value(cell.row()).isPresent()
                && cell(cell.row(), side, Value::anySign).filter(its -> distance(its) < height).isEmpty();
    }

    /** No anchor bounds the outermost row, but the heading and the summary of a table do not belong to that row. */
    private boolean isInTable(Cell cell) {
        int next = cell.row() + side;
        return distance(cell) <= RowAnchors.REACH && (next >= 0 && next < rows.size()
                || distance(cell) < height && IntStream.rangeClosed(1, distance(cell))
                        .map(offset -> anchor(cell.row()) + side * offset)
                        .noneMatch(line -> SimilarLines.isSummary(lines.get(line).text(), lines.shape(line))));
    }

    /** A document may write a date or any other value once for several rows, and may leave out a quantity of 1 or an amount of 0. */
    private boolean mayBeLeftOut(Stray stray) {
        return hasSameValue(stray.row(), stray.row() - 1) || stray.value().isZeroOrOne() || !stray.value().isNumber();
    }

    /** Whether the row has something else where the other row has the value. */
    private boolean hasOwnCell(Stray stray) {
        var other = stray.place();
        int first = anchor(stray.row());
        var own = IntStream.range(0, Math.min(height, Math.abs(anchor(stray.row() + side) - first)))
                .limit(RowAnchors.REACH + 1)
                .map(offset -> first + side * offset)
                .toArray();
        if (stray.value().isNumber() && !stray.value().isZeroOrOne()) {
            // The row has more numbers than the other fields account for.
            return IntStream.of(own)
                    .anyMatch(line -> figures(line) >= figures(other.line())
                            || lines.shape(line).count(Kind.AMOUNT) > 0
                                    && lines.shape(line).parts().size() > othersOn(stray.row(), line));
        }
        // Recognition often overlooks a single digit.
        boolean overlooked = stray.value().isZeroOrOne() && other.hit().section().passage.recognized();
        return !overlooked && distance(other) < own.length
                && part(other).filter(part -> isBelow(part, other.line(), own[distance(other)], stray.value()))
                        .isPresent();
    }

    /** Whether a line has a part of the same kind in the same column, and no fewer such parts than the other line. */
    private boolean isBelow(LineShape.Part part, int otherLine, int line, Value value) {
        var shape = lines.shape(line);
        return value.isText() == (part.kind() == Kind.TEXT)
                && shape.count(part.kind()) >= lines.shape(otherLine).count(part.kind())
                && shape.parts()
                        .stream()
                        .anyMatch(own -> own.kind() == part.kind()
                                && own.isBelow(part, lines.onSamePage(line, otherLine)));
    }

    private Optional<LineShape.Part> part(Cell cell) {
        int offset = lines.get(cell.line()).start();
        return lines.shape(cell.line())
                .parts()
                .stream()
                .filter(part -> part.start() < cell.hit().end() - offset && part.end() > cell.hit().start() - offset)
                .findFirst();
    }
}
