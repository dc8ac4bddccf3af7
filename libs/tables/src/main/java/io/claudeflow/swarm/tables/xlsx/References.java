package io.claudeflow.swarm.tables.xlsx;

import java.util.function.UnaryOperator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.apache.poi.ss.util.CellReference;

/** Rewrites the references in a formula and leaves all else as it is, so it also works with functions that POI's parser does not know. Pure. */
final class References {
    static final int MAX_ROW = 1_048_575;
    static final int MAX_COLUMN = 16_383;
    private static final String WORD = "[\\p{L}\\p{M}\\p{N}_.\\\\]";
    private static final String QUOTED = "'(?:[^']++|'')*+'";
    private static final String COLUMN = "\\$?[A-Z]{1,3}";
    private static final String ROW = "\\$?[0-9]{1,7}";
    /** The other alternatives skip texts, the columns of an Excel table, and names. */
    private static final Pattern TOKEN = Pattern.compile("(?<sheet>(?:\\[[0-9]+])?(?:" + QUOTED + "|" + WORD + "++)!)?"
            + "(?<area>" + COLUMN + ROW + "(?::" + COLUMN + ROW + ")?|" + COLUMN + ":" + COLUMN + "|" + ROW + ":" + ROW
            + ")(?!" + WORD + "|[(\\[!])|\"[^\"]*+\"|\\[(?:[^\\[\\]']++|'.)*+]|" + QUOTED + "|" + WORD + "++");
    private static final Pattern CORNER = Pattern.compile("(?:(\\$?)([A-Z]+))?(?:(\\$?)([0-9]+))?");

    private References() {}

    /** A whole row has the column -1, and a whole column has the row -1. */
    record Corner(int row, int column, boolean fixedRow, boolean fixedColumn) {
        static Corner of(String text) {
            var parts = CORNER.matcher(text);
            if (!parts.matches()) {
                throw new IllegalArgumentException("'" + text + "' is no cell");
            }
            return new Corner(parts.group(4) == null ? -1 : Integer.parseInt(parts.group(4)) - 1,
                    parts.group(2) == null ? -1 : CellReference.convertColStringToIndex(parts.group(2)),
                    "$".equals(parts.group(3)), "$".equals(parts.group(1)));
        }

        Corner inRow(int other) {
            return new Corner(Math.min(other, MAX_ROW), column, fixedRow, fixedColumn);
        }

        Corner inColumn(int other) {
            return new Corner(row, other, fixedRow, fixedColumn);
        }

        Corner moved(int rows, int columns) {
            return new Corner(fixedRow || row < 0 ? row : Math.floorMod(row + rows, MAX_ROW + 1),
                    fixedColumn || column < 0 ? column : Math.floorMod(column + columns, MAX_COLUMN + 1), fixedRow,
                    fixedColumn);
        }

        @Override
        public String toString() {
            return (column < 0 ? "" : (fixedColumn ? "$" : "") + CellReference.convertNumToColString(column))
                    + (row < 0 ? "" : (fixedRow ? "$" : "") + (row + 1));
        }
    }

    /** @param sheet the sheet's name without quotation marks; empty for the sheet that has the formula */
    record Area(String sheet, Corner first, Corner last, boolean isRange) {
        static Area of(String sheet, String text) {
            int colon = text.indexOf(':');
            return new Area(sheet, Corner.of(colon < 0 ? text : text.substring(0, colon)),
                    Corner.of(text.substring(colon + 1)), colon >= 0);
        }

        Area with(Corner otherFirst, Corner otherLast) {
            return new Area(sheet, otherFirst, otherLast, isRange);
        }

        boolean contains(int row, int column) {
            return first.row() <= row && row <= last.row() && first.column() <= column && column <= last.column();
        }

        @Override
        public String toString() {
            return isRange ? first + ":" + last : first.toString();
        }
    }

    static String rewrite(String formula, UnaryOperator<Area> change) {
        return TOKEN.matcher(formula).replaceAll(token -> {
            if (token.group("area") == null) {
                return "$0";
            }
            var prefix = token.group("sheet") == null ? "" : token.group("sheet");
            var sheet = prefix.startsWith("'")
                    ? prefix.substring(1, prefix.length() - 2).replace("''", "'")
                    : prefix.replace("!", "");
            var area = Area.of(sheet, token.group("area"));
            // A name such as ZZZ1 looks like a cell.
            return area.last().column() > MAX_COLUMN || area.last().row() > MAX_ROW
                    ? "$0"
                    : Matcher.quoteReplacement(prefix + change.apply(area));
        });
    }

    /** Returns the formula as it is when it is copied to another cell. */
    static String moved(String formula, int rows, int columns) {
        return rewrite(formula, area -> area.with(area.first().moved(rows, columns), area.last().moved(rows, columns)));
    }
}
