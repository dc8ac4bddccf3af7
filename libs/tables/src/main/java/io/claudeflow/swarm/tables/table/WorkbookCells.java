package io.claudeflow.swarm.tables.table;

import io.claudeflow.swarm.documents.sheet.CellValue;
import io.claudeflow.swarm.tables.book.Draft.Content;
import io.claudeflow.swarm.tables.book.Mark;
import io.claudeflow.swarm.tables.xlsx.Value;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Chooses the value, the colour and the note that each cell of a table has in a workbook. */
final class WorkbookCells {
    /** Excel keeps no more digits of a number. */
    private static final int MAX_DIGITS = 15;
    /** With the format General, Excel rounds a longer number, or shows it as 4.00638E+12. */
    private static final int MAX_GENERAL_CHARS = 11;
    private static final double MIN_LONG_NUMBER = 1e8;
    private static final double MAX_LONG_NUMBER = 1e21;
    private static final int MAX_NOTED_VALUES = 5;
    private static final Pattern IN_RANGE = Pattern.compile("[-0-9.]+([eE][-+]?[0-9]{1,2})?");

    private WorkbookCells() {}

    static List<Content> of(OutputTable table, int row) {
        var origin = table.origin(row);
        var contents = new ArrayList<Content>();
        var cells = table.rows().get(row);
        for (var cell : cells) {
            // The first cell stands for its row, so that one filter by colour finds all rows to check.
            var mark = contents.isEmpty() && origin.lookup() == OutputTable.Lookup.TO_CHECK
                    ? Mark.TO_CHECK
                    : mark(cell);
            var note = note(cell, origin.item());
            contents.add(switch (value(cell)) {
                case CellValue.Numeric number -> new Content(Value.of(number.value()), format(number), mark, note);
                case CellValue.Truth truth -> new Content(Value.of(truth.value()), CellValue.GENERAL, mark, note);
                case null -> new Content(Value.of(cell.text()), CellValue.GENERAL, mark, note);
            });
        }
        return contents;
    }

    private static Mark mark(JsonCells.Cell cell) {
        var sources = cell.sources();
        if (sources.isEmpty()) {
            return Mark.NONE;
        } else if (cell.isToCheck()) {
            return sources.stream().anyMatch(source -> source.facts().has("proposal")) ? Mark.PROPOSAL : Mark.TO_CHECK;
        } else if (!sources.stream().allMatch(ValueSource::confirmed)) {
            return Mark.NONE;
        }
        return sources.stream().anyMatch(source -> source.facts().has("was")) ? Mark.CHANGED : Mark.CONFIRMED;
    }

    private static String format(CellValue.Numeric number) {
        double size = Math.abs(number.value());
        if (!number.format().equals(CellValue.GENERAL) || size < MIN_LONG_NUMBER || size >= MAX_LONG_NUMBER) {
            return number.format();
        }
        var digits = BigDecimal.valueOf(size).stripTrailingZeros();
        if (digits.toPlainString().length() <= MAX_GENERAL_CHARS) {
            return CellValue.GENERAL;
        }
        return digits.scale() > 0 ? "0." + "0".repeat(digits.scale()) : "0";
    }

    /** A number that Excel would change stays text. */
    private static @Nullable CellValue value(JsonCells.Cell cell) {
        if (cell.value() != null) {
            return cell.value();
        } else if (cell.type() == JsonCells.Type.NUMBER && IN_RANGE.matcher(cell.text()).matches()
                && new BigDecimal(cell.text()).stripTrailingZeros().precision() <= MAX_DIGITS) {
            return new CellValue.Numeric(Double.parseDouble(cell.text()), CellValue.GENERAL);
        }
        return cell.type() == JsonCells.Type.BOOLEAN ? new CellValue.Truth(Boolean.parseBoolean(cell.text())) : null;
    }

    private static String note(JsonCells.Cell cell, String item) {
        var sources = cell.sources();
        if (sources.isEmpty()) {
            return "";
        } else if (cell.type() != JsonCells.Type.NESTED) {
            var only = sources.getFirst();
            if (only.confirmed() || only.facts().hasNonNull("doubt")) {
                return only.place() + (only.facts().has("proposal") ? "\nProposal: " + only.text("proposal") : "");
            }
            return only.place() + (only.found() ? ":\n" + only.quotation() : " in the text of the item " + item + ".");
        }
        return sources.stream()
                .limit(MAX_NOTED_VALUES)
                .map(source -> source.pointer() + ": " + source.place())
                .collect(Collectors.joining("\n"))
                + (sources.size() > MAX_NOTED_VALUES ? "\nand " + (sources.size() - MAX_NOTED_VALUES) + " more" : "");
    }
}
