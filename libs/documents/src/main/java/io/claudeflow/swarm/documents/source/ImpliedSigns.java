package io.claudeflow.swarm.documents.source;

import io.claudeflow.swarm.documents.source.Hits.Hit;
import io.claudeflow.swarm.documents.source.RowColumn.Cell;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Finds the signs that a statement shows without a minus: by the change of its balance, by a letter, by a column or by a heading. It applies only to
 * a field for which the answer has such a negative amount. Which letter or column means a debit is taken from most of the answer's amounts.
 */
final class ImpliedSigns {
    /** The opening balance stands at most this many lines from the first row. */
    private static final int HEADER_LINES = 12;
    /** At most one of this many amounts may contradict its group. */
    private static final int EXCEPTION_ONE_OF = 4;
    private static final String DEBIT = "(?:D|DB|DR|Dr|S|Af|DBIT|[Dd][eé]bit)\\b";
    private static final Pattern DEBIT_AFTER = Pattern.compile("(?:\\h*+(?:\\p{Sc}|[A-Z]{3}\\b))??[\\h|;\"]*+" + DEBIT);
    private static final Pattern DEBIT_BEFORE = Pattern.compile("\\b" + DEBIT + "[\\h|;\"\\p{Sc}]*+$");
    /** Banks fill an empty cell with a dash or with 0. */
    private static final Pattern EMPTY_CELL = Pattern.compile("\\h++(?:[-–—]|0[.,]00)(?=\\h|$)");
    private static final Pattern SEPARATOR = Pattern.compile("[\\t|;]");
    private static final Pattern HEADING = Pattern.compile("(?iU)\\D{0,40}\\b(?:debits|credits|deposits|withdrawals|"
            + "payments|purchases|checks|fees|belastungen|gutschriften|ausgänge|eingänge|débits|crédits|cargos|abonos)\\b\\D{0,40}");

    private final List<Cell> cells;
    private final TextLines lines;
    private final Map<Integer, List<BigDecimal>> lastNumbers = new HashMap<>();

    private ImpliedSigns(List<Cell> cells, TextLines lines) {
        this.cells = cells;
        this.lines = lines;
    }

    /**
     * Adds the place of each amount whose sign is implied, and the doubt about each amount whose sign contradicts its row.
     *
     * @param inRows the places of one field's values in their own rows, with any sign
     * @param dated whether the elements have dates, as those of a statement do
     */
    static void judge(List<Cell> inRows, boolean dated, TextLines lines, Map<String, Hit> places,
            Map<String, String> doubts) {
        var amounts = inRows.stream().filter(cell -> amount(cell).signum() != 0).toList();
        boolean implied = dated && amounts.stream().anyMatch(cell -> isNegative(cell) && mayBePositive(cell));
        var signs = new ImpliedSigns(amounts, lines);
        Map<Cell, Boolean> byBalance = implied ? signs.byBalance() : Map.of();
        Map<Cell, Boolean> byGroup = implied ? signs.byGroup() : Map.of();
        for (var cell : amounts) {
            var pointer = cell.value().pointer();
            var negative = mayBePositive(cell) ? byBalance.getOrDefault(cell, byGroup.get(cell)) : null;
            if (negative != null && negative == isNegative(cell)) {
                places.put(pointer, cell.hit());
                doubts.remove(pointer);
            } else if (negative != null || !places.containsKey(pointer) && !mayBeFootnote(cell)) {
                var reason = negative == null
                        ? ""
                        : byBalance.containsKey(cell) ? ", judging by the balance" : ", judging by the other rows";
                doubts.putIfAbsent(pointer, "its row (" + lines.get(cell.line()).place() + ") has it "
                        + (isNegative(cell) ? "without a minus" : "as a negative amount") + reason);
            }
        }
    }

    private static boolean mayBeFootnote(Cell cell) {
        return cell.hit().section().text.substring(cell.hit().start(), cell.hit().end()).matches("\\(\\d\\)");
    }

    private static BigDecimal amount(Cell cell) {
        return Term.amount(cell.value().terms()).orElse(BigDecimal.ZERO);
    }

    private static boolean isNegative(Cell cell) {
        return amount(cell).signum() < 0;
    }

    private static boolean mayBePositive(Cell cell) {
        // The range of a negative amount includes its minus or its brackets.
        var text = cell.hit().section().text;
        return Characters.isDigit(text, cell.hit().start()) && Characters.isDigit(text, cell.hit().end() - 1);
    }

    /** Returns whether each amount is negative, if it is the difference of two balances. A statement may begin with its latest row. */
    private Map<Cell, Boolean> byBalance() {
        return Stream.of(-1, 1).map(this::byBalance).max(Comparator.comparingInt(Map::size)).orElseThrow();
    }

    private Map<Cell, Boolean> byBalance(int earlier) {
        var negative = new HashMap<Cell, Boolean>();
        for (int at = 0; at < cells.size(); at++) {
            var cell = cells.get(at);
            if (after(cell).chars().noneMatch(Character::isDigit)) {
                continue;
            }
            int other = at + earlier;
            int reach = other < 0 || other == cells.size()
                    ? HEADER_LINES
                    : Math.min(HEADER_LINES, Math.abs(cells.get(other).line() - cell.line()));
            IntStream.rangeClosed(1, reach)
                    .map(offset -> cell.line() + earlier * offset)
                    .filter(line -> line >= 0 && line < lines.size())
                    .mapToObj(line -> change(line, cell))
                    .flatMap(Optional::stream)
                    .findFirst()
                    .ifPresent(change -> negative.put(cell, change.signum() < 0));
        }
        return negative;
    }

    private Optional<BigDecimal> change(int earlierLine, Cell cell) {
        return lastNumber(cell.line()).stream()
                .flatMap(balance -> lastNumber(earlierLine).stream().map(balance::subtract))
                .filter(change -> change.abs().compareTo(amount(cell).abs()) == 0)
                // A balance with a letter has both signs.
                .max(Comparator.comparing(change -> change.signum() == amount(cell).signum()));
    }

    /** Returns the readings of the last number of a line. */
    private List<BigDecimal> lastNumber(int line) {
        return lastNumbers.computeIfAbsent(line, _ -> {
            var numbers = Readings.of(lines.get(line).text(), false).numbers();
            return numbers.stream()
                    .filter(number -> number.end() > numbers.getLast().start())
                    .map(Readings.Reading::value)
                    .toList();
        });
    }

    /** Returns whether each amount is negative, by the feature of the rows that separates the answer's signs best. */
    private Map<Cell, Boolean> byGroup() {
        var unsigned = cells.stream().filter(ImpliedSigns::mayBePositive).toList();
        return Stream.of(grouped(unsigned, this::marks), columns(unsigned), sections(unsigned))
                .map(ImpliedSigns::usualSigns)
                .filter(signs -> signs.containsValue(true) && signs.containsValue(false)
                        && EXCEPTION_ONE_OF * exceptions(signs) <= signs.size())
                .min(Comparator.comparingLong(ImpliedSigns::exceptions))
                .orElse(Map.of());
    }

    private static long exceptions(Map<Cell, Boolean> signs) {
        return signs.entrySet().stream().filter(sign -> isNegative(sign.getKey()) != sign.getValue()).count();
    }

    private static Map<Cell, Boolean> usualSigns(List<List<Cell>> groups) {
        var signs = new HashMap<Cell, Boolean>();
        for (var group : groups) {
            boolean negative = 2 * group.stream().filter(ImpliedSigns::isNegative).count() > group.size();
            group.forEach(cell -> signs.put(cell, negative));
        }
        return signs;
    }

    private static List<List<Cell>> grouped(List<Cell> some, Function<Cell, Object> feature) {
        return List.copyOf(some.stream().collect(Collectors.groupingBy(feature)).values());
    }

    /** Whether a letter calls the amount a debit, whether an empty cell follows it, and how many cells of a delimited line follow it. */
    private Object marks(Cell cell) {
        var line = lines.get(cell.line());
        return List.of(
                DEBIT_AFTER.matcher(after(cell)).lookingAt() || DEBIT_BEFORE
                        .matcher(Characters.slice(line.text(), 0, cell.hit().start() - line.start()))
                        .find(),
                EMPTY_CELL.matcher(after(cell)).lookingAt(), SEPARATOR.matcher(after(cell)).results().count());
    }

    private String after(Cell cell) {
        var line = lines.get(cell.line());
        return Characters.slice(line.text(), cell.hit().end() - line.start(), line.text().length());
    }

    /** The amounts of one column overlap each other. Empty: a page has more than two columns, so its amounts are not aligned. */
    private List<List<Cell>> columns(List<Cell> some) {
        var columns = new ArrayList<List<Cell>>();
        for (var page : grouped(some, cell -> cell.hit().section().index)) {
            int first = columns.size();
            int end = 0;
            for (var cell : page.stream().sorted(Comparator.comparingInt(this::column)).toList()) {
                if (column(cell) >= end) {
                    columns.add(new ArrayList<>());
                }
                columns.getLast().add(cell);
                end = Math.max(end, column(cell) + cell.hit().end() - cell.hit().start());
            }
            if (columns.size() - first > 2 || !page.stream().allMatch(this::beginsCell)) {
                return List.of();
            }
        }
        return columns;
    }

    private int column(Cell cell) {
        return cell.hit().start() - lines.get(cell.line()).start();
    }

    /** A currency may stand between the gap and the amount. */
    private boolean beginsCell(Cell cell) {
        return Characters.slice(cell.hit().section().text, cell.hit().start() - "  EUR ".length(), cell.hit().start())
                .contains("  ");
    }

    /** A statement may list its deposits first, and then its withdrawals under another heading. */
    private List<List<Cell>> sections(List<Cell> some) {
        var sections = new ArrayList<List<Cell>>();
        for (var cell : some) {
            if (sections.isEmpty() || IntStream.range(sections.getLast().getLast().line() + 1, cell.line())
                    .anyMatch(line -> HEADING.matcher(lines.get(line).text().strip()).matches())) {
                sections.add(new ArrayList<>());
            }
            sections.getLast().add(cell);
        }
        return sections;
    }
}
