package io.claudeflow.swarm.documents.sheet;

import java.util.ArrayList;
import java.util.List;
import org.apache.poi.ss.util.CellRangeAddress;

/**
 * Finds the formulas of a sheet that nobody has calculated. Libraries store either no result, or 0 and the request to calculate the workbook
 * when it is opened, as XlsxWriter does.
 */
final class FormulaResults {
    private static final String ADVICE = "; open the workbook in Excel, or press Ctrl+Shift+F9 in LibreOffice, and save it";

    private final boolean calculatesOnLoad;
    private final List<String> missing = new ArrayList<>();
    private final List<Formula> zeros = new ArrayList<>();
    private boolean hasOtherResults;

    /** @param cells an array formula fills several */
    record Formula(CellRangeAddress cells, String text) {}

    FormulaResults(boolean calculatesOnLoad) {
        this.calculatesOnLoad = calculatesOnLoad;
    }

    void add(Formula formula, String type, String stored) {
        if (stored.isEmpty()) {
            // An empty text is a result.
            if (!type.equals("str") && !type.equals("inlineStr")) {
                missing.add(formula.cells().formatAsString());
            }
        } else if (calculatesOnLoad && type.equals("n") && (stored.equals("0") || stored.equals("0.0"))) {
            zeros.add(formula);
        } else {
            hasOtherResults = true;
        }
    }

    /** The formulas whose 0 is no result. Beside formulas that have been calculated, a 0 may be right, so it only gets a warning. */
    List<Formula> placeholders() {
        return hasOtherResults ? List.of() : zeros;
    }

    List<String> warnings() {
        var warnings = new ArrayList<String>();
        if (!missing.isEmpty()) {
            warnings.add(subject(missing.getFirst(), missing.size())
                    + " no stored result, and is read as empty; open the workbook in a spreadsheet program and save it");
        }
        if (!zeros.isEmpty()) {
            warnings.add(subject(zeros.getFirst().cells().formatAsString(), zeros.size()) + (hasOtherResults
                    ? " the result 0, which may never have been calculated"
                    : " not been calculated, so the formula is read instead of its result") + ADVICE);
        }
        return warnings;
    }

    private static String subject(String first, int count) {
        return "the formula in " + first + switch (count) {
            case 1 -> " has";
            case 2 -> " and 1 other have";
            default -> " and " + (count - 1) + " others have";
        };
    }
}
