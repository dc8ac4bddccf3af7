package io.claudeflow.swarm.tables.table;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import org.junit.jupiter.api.Test;

class CsvWriterTest {
    private static String line(boolean semicolons, String... cells) {
        var table = new OutputTable(List.of(cells), List.of(cells), List.of(), 0, semicolons, List.of());
        return CsvWriter.linesLikeInput(table).findFirst().orElseThrow();
    }

    @Test
    void onlyACellWithAQuotationMarkOrALineBreakOrASeparatorIsQuoted() {
        assertEquals(",\"5\"\" disk\",\"a\nb\",\"a\rb\",\"a,b\", plain text ,#7,C:\\new,",
                line(false, "", "5\" disk", "a\nb", "a\rb", "a,b", " plain text ", "#7", "C:\\new", ""));
    }

    @Test
    void noPartOfACellBecomesAFormulaWhicheverSeparatorASpreadsheetExpects() {
        assertEquals("'=1+1,-2.5,\"a;=1\",\"a\t=1\",'@b", line(false, "=1+1", "-2.5", "a;=1", "a\t=1", "@b"));
        assertEquals("\"a,=1\";\"'=A(1;2)\";b", line(true, "a,=1", "=A(1;2)", "b"));
    }
}
