package io.claudeflow.swarm.tables.series;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.claudeflow.swarm.kit.error.SwarmException;
import io.claudeflow.swarm.tables.table.CsvOptions;
import io.claudeflow.swarm.tables.table.CsvTable;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class SeriesFileTest {
    private static final CsvOptions UNSAID = new CsvOptions(null, null);
    private final List<String> notices = new ArrayList<>();

    private CsvTable table(String text) {
        return new CsvTable("f.csv", text.replace("\\n", "\n").getBytes(StandardCharsets.UTF_8), UNSAID, notices::add);
    }

    private SeriesFile.Series series(String text) {
        return new SeriesFile(table(text)).one(null);
    }

    @ParameterizedTest
    @ValueSource(strings = {"date,value\n2030-01-13,1.5\n2030-01-14,2\n2030-01-15,2.5\n",
        "\uFEFFdate;value\r\n13.01.2030;1,5\r\n14.01.2030;2\r\n15.01.2030;2,5\r\n;\r\n",
        "sep=|\ndate|value\n1/13/30|1.5\n1/14/30|2\n1/15/30|2.5",
        "date\tvalue\r13/01/2030\t1.5\r14/01/2030\t\r15/01/2030\t2.5",
        "Sales 2030\nExported,2030-02-01\n\ndate,value\n2030-01-15,2.5\n2030-01-14,2\n2030-01-13,1.5\nTotal,6\nSource: shop",
        "# comment\n,date,value\n0,\"Jan 13, 2030\",\"1,5\"\n1,\"Jan 14, 2030\",2\n2,\"Jan 15, 2030\",\"2,5\"",
        "value,day\n$1.50, 13-Jan-30\n$2.00, 14-Jan-30\n$2.50, 15-Jan-30", "date,value\n47496,1.5\n47497,2\n47498,2.5",
        "1894492800,1.5\n1894579200,NA\n1894665600,2.5",
        "2030-01-13T01:00:00+01:00,1.5\n2030-01-14T00:00Z,2\n2030-01-15 12:00 AM,2.5"})
    void theUsualWaysToSaveASeriesGiveTheSameOne(String text) {
        var series = series(text);
        assertArrayEquals(new double[]{1.5, 2, 2.5}, series.values());
        assertEquals("2030-01-16", series.axis().label(3));
    }

    @ParameterizedTest
    @ValueSource(strings = {"1.5\n2\n\n2.5", "1,5\n2\n2,5", "value\n1,5\n2,0\n2,5", "value\n1.5\n\"\"\n2.5",
        "1 1.5\n2 2\n3 2.5"})
    void aSeriesNeedsNoDates(String text) {
        assertArrayEquals(new double[]{1.5, 2, 2.5}, series(text).values());
    }

    @ParameterizedTest
    @ValueSource(strings = {"UTF-16", "UTF-16LE", "windows-1252"})
    void otherEncodingsAreRead(String charset) {
        var table = new CsvTable("f", "Größe\n1\n2".getBytes(Charset.forName(charset)), UNSAID, notices::add);
        assertEquals("Größe", new SeriesFile(table).one(null).name());
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', value = {"2030-11,1\\n2030-12,2|2031-01-01", "2030-01-31,1\\n2030-02-28,2|2030-03-31",
        "2030-01-15,1\\n2030-04-15,2|2030-07-15", "2030-01-01 23:00,1\\n2030-01-01 23:30,2|2030-01-02 00:00",
        "year,n\\n2020,7\\n2025,9|2030"})
    void theAxisContinuesInItsOwnSteps(String text, String next) {
        assertEquals(next, series(text).axis().label(2));
    }

    @Test
    void weekendsAreNoGapsInASeriesOfWorkingDaysButOtherGapsAreReported() {
        var series = series(IntStream.of(7, 8, 9, 10, 11, 14, 15, 17, 18, 21, 22, 23, 24, 25)
                .mapToObj(day -> "2030-01-" + day + ",1")
                .collect(Collectors.joining("\n")));
        assertEquals("2030-01-28", series.axis().label(series.values().length));
        assertEquals(List.of("f.csv: missing values of column 2 that are filled in by straight lines: 1"), notices);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', value = {
        "01/02/2030,1\\n01/03/2030,2|line 1 has '01/02/2030' in column 1, which may begin with the day",
        "n;x\\na;1.234\\nb;7|line 2 has '1.234' in column x, which may have decimals or thousands",
        "1\\n\\nabc\\n3|line 3 has 'abc'",
        "t,x\\n1,3 s\\n2,4 MB|cannot be converted to s",
        "a,b\\n5,2\\n3,4|several columns of numbers: a, b",
        "2030-01-01,1\\n2030-01-02,1\\n2031-01-03,1|more than half", "date,x\\n2030-01-01,1,5|line 2 has 3 cells",
        "words|no row with a number",
        "2030-02-28,1\\n2030-02-30,2|is not a date", "1\\n\"2\\n3|quotation mark"})
    void whatIsAmbiguousOrWrongIsRefusedWithItsCause(String text, String cause) {
        var message = String.valueOf(assertThrows(SwarmException.class, () -> series(text)).getMessage());
        assertTrue(message.contains(cause), message);
    }

    @Test
    void optionsSettleWhatIsAmbiguous() {
        var table = new CsvTable("f", "d;a;b\n01/02/2030;1.234;0\n01/03/2030;7;0".getBytes(StandardCharsets.UTF_8),
                new CsvOptions(CsvOptions.Decimal.COMMA, CsvOptions.DateOrder.DMY), notices::add);
        var series = new SeriesFile(table).one("a");
        assertArrayEquals(new double[]{1_234, 7}, series.values());
        assertEquals("2030-04-01", series.axis().label(2));
    }

    @Test
    void rowsForAModelKeepTheirMissingValues() {
        assertEquals("[[5.0, null], [1.0, 2.0]]", RowsFile.read(table("a,b,kind\n5,,x\n1,2,y"), null).toString());
        assertEquals("[1.0, 2.0]", RowsFile.read(table("date,v\n2030-01-02,2\n2030-01-01,1"), null).toString());
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', value = {
        "2030-01-01,1\\n2030-02-01,1\\n2030-02-01,2\\n2030-03-01,2|[1.0, 1.5, 2.0]|their mean: 1",
        "2030-01-01 11:39,1\\n2030-01-01 11:44,2\\n2030-01-01 11:59,4\\n2030-01-01 12:01,6|[1.0, 2.0, 3.0, 4.0, 5.0]|uneven times",
        "2030-01-01,1\\n2030-01-02,.\\n2030-01-03,3|[1.0, 2.0, 3.0]|filled in",
        "t,x\\n1,300 ms\\n2,1.2 s\\n3,0|[0.3, 1.2, 0.0]|converted to s",
        "latency\\n300 ms\\n1.2 s\\n2 s|[0.3, 1.2, 2.0]|converted to s",
        "300 ms\\n1.2 s\\n2 s|[0.3, 1.2, 2.0]|converted to s",
        "t,x\\n1,1.5 KiB/s\\n2,2MB/s|[1536.0, 2000000.0]|converted to B/s"})
    void whatMonitoringExportsIsReadWithANote(String text, String values, String note) {
        assertEquals(values, Arrays.toString(series(text).values()));
        assertTrue(notices.toString().contains(note), notices::toString);
    }

    @Test
    void rowsThatComeInGroupsGetAStepForEachGroup() {
        var series = series(IntStream.range(10, 20)
                .mapToObj(minute -> "2030-01-01 11:%d:00,1\n2030-01-01 11:%<d:01,3\n".formatted(minute))
                .collect(Collectors.joining()));
        assertEquals(List.of(60.0, 10, 2.0),
                List.of(series.axis().stride(), series.values().length, series.values()[9]));
    }

    @Test
    void theSeriesOfSeveralHostsAreNotMixed() {
        var table = table("t,host,cpu\n1,a,5\n1,b,50\n2,a,6\n2,b,60");
        assertTrue(assertThrows(SwarmException.class, () -> new SeriesFile(table)).getMessage()
                .endsWith("a, b; choose one with --where host=VALUE"));
        table.keep("host", "b");
        assertArrayEquals(new double[]{50, 60}, new SeriesFile(table).one(null).values());
    }

    @Test
    void aSeriesKnowsWhichValuesItHasFilledIn() {
        assertArrayEquals(new int[]{1},
                IntStream.range(0, 4).filter(series("step,value\n1,\n2,5\n4,6\n5,7").filledIn()).toArray());
    }
}
