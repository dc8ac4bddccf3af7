package io.claudeflow.swarm.documents.source;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.fasterxml.jackson.databind.JsonNode;
import io.claudeflow.swarm.documents.Passage;
import io.claudeflow.swarm.kit.bus.Json;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class MissingRowsTest {
    private static List<MissingRows> missing(String answer, String... pages) {
        return MissingRows.in(Json.read(answer, JsonNode.class), Json.read("{}", JsonNode.class),
                IntStream.range(0, pages.length).mapToObj(at -> new Passage("", at + 1, pages[at], false)).toList());
    }

    private static List<String> texts(List<MissingRows> lists) {
        return lists.stream().flatMap(list -> list.lines().stream()).map(line -> line.text().strip()).toList();
    }

    private static LocalDate day(int row) {
        return LocalDate.of(2030, 1, 1).plusDays(row / 10);
    }

    private static String answer(IntStream rows) {
        return rows
                .mapToObj(row -> "{\"date\": \"%s\", \"text\": \"Shop %d\", \"amount\": %d.25}".formatted(day(row), row,
                        row % 700))
                .collect(Collectors.joining(",", "{\"lines\": [", "]}"));
    }

    @Test
    void theDateAndTimeAboveAReceiptsLinesAreNoRow() {
        var receipt = """
                Date :  14/05/2018 12:14:08
                1  Salad     28.00    28.00
                2  Tea        1.00     2.00
                """;

        assertEquals(List.of(), texts(missing("""
                {"lines": [{"text": "Salad", "price": 28, "amount": 28}, {"text": "Tea", "price": 1, "amount": 2}]}""",
                receipt)));
    }

    /** Each case has a header, a row and a sum that is carried over. ¶ ends a line. */
    @ParameterizedTest
    @CsvSource(delimiter = '~', textBlock = """
            Date        Text        Amount ~ %s  Shop %-6d %5d.25 ~ Carried forward      9,999.00
            Date Text Amount ~ %s Shop %d %d.25 EUR ~ Balance 9,999.00
            | Date | Text | Amount |¶| --- | --- | --- | ~ | %s | Shop %d | %d.25 | ~ | | Total | 9999.00 |
            Date;Text;Amount ~ %s;Shop %d;%d,25 ~ ;Summe;9999,00
            Date,Text,Amount ~ %s,"Shop %d",%d.25 ~ ,Total,9999.00
            Date        Amount ~ %s  Card payment  %3$5d.25¶            Shop %2$d ~ Übertrag   9.999,00
            """)
    void findsTheRestOfAStatementOfThousandsOfLines(String header, String row, String sum) {
        var pages = new ArrayList<String>();
        for (int first = 0; first < 3_000; first += 50) {
            pages.add(IntStream.range(first, first + 50)
                    .mapToObj(at -> row.formatted(day(at), at, at % 700))
                    .collect(Collectors.joining("¶", header + "¶", "¶" + sum))
                    .replace('¶', '\n'));
        }
        var document = pages.toArray(String[]::new);

        assertEquals(List.of(), missing(answer(IntStream.range(0, 3_000)), document));
        assertEquals(2_950, texts(missing(answer(IntStream.range(0, 50)), document)).size());
        assertEquals(List.of("page 1 at 0", "page 25 at 1233"),
                missing(answer(IntStream.range(1, 3_000).filter(at -> at != 1_234)), document).getFirst()
                        .lines()
                        .stream()
                        .map(line -> "page " + line.page() + " at " + line.index())
                        .toList());
    }

    @Test
    void aRowOfASheetIsMissingAlsoIfItsAmountHasNoDecimals() {
        var sheet = "| 2030-01-01 | Shop 0 | 0.25 |\n| 2030-01-01 | Rent | 800 |\n| 2030-01-01 | Shop 1 | 1.25 |";

        assertEquals(List.of("| 2030-01-01 | Rent | 800 |"), texts(missing(answer(IntStream.range(0, 2)), sheet)));
    }

    @Test
    void theSummaryOfTheTaxesAndTheLinesOfOtherFieldsAreNoRows() {
        var items = "\"lines\": [{\"name\": \"Tea\", \"sum\": 5}, {\"name\": \"Jam\", \"sum\": 9}]";
        var receipt = "Tea  2  2.50  5.00\nJam  3  3.00  9.00\nTotal  14.00\n%sSR   6  13.21  0.79";

        assertEquals(1, missing("{" + items + "}", receipt.formatted("")).size());
        assertEquals(List.of(), missing("{" + items + "}", receipt.formatted("GST summary\n")));
        assertEquals(List.of(), missing("{\"net\": 13.21, \"tax\": 0.79, " + items + "}", receipt.formatted("")));
    }

    @Test
    void aReceiptEndsAtItsSum() {
        var receipt = "Tea      2.50\nCake     4.00\nTea      2.50\nTotal    9.00\nCash    10.00\nChange   1.00";
        var answer = "{\"lines\": [{\"name\": \"Tea\", \"price\": 2.5}, {\"name\": \"Cake\", \"price\": 4}]}";

        assertEquals(
                List.of(new MissingRows("/lines",
                        List.of(new MissingRows.Line("", 1, 3, "Tea      2.50", "Tea      2.50", 2)))),
                missing(answer, receipt));
        assertEquals("lines may lack a row: page 1, line 3 (\"Tea 2.50\")",
                missing(answer, receipt).getFirst().doubt());
    }

    /** Each case has a text with Ann, Bob and Cy, in which ¶ ends a line, and the line that is suspected if Cy is missing. */
    @ParameterizedTest
    @CsvSource(delimiter = '~', textBlock = """
            Name: Ann¶Fee: 1.50¶Tax: 0.10¶Name: Bob¶Fee: 2.50¶Tax: 0.20¶Name: Cy¶Fee: 3.50¶Tax: 0.30 ~ Fee: 3.50
            <p>¶<n>Ann</n>¶<f>1.50</f>¶</p>¶<p>¶<n>Bob</n>¶<f>2.50</f>¶</p>¶<p>¶<n>Cy</n>¶<f>3.50</f>¶</p> ~ <f>3.50</f>
            1  Ann  1.50¶     0.70  0.80¶2  Bob  2.50¶     1.20  1.30¶3  Cy   3.50¶     1.70  1.80 ~ 3  Cy   3.50
            Ann¶  1 x 1.50  1.50¶Bob¶  1 x 2.50  2.50¶Cy¶  1 x 3.50  3.50¶Total  7.50 ~ 1 x 3.50  3.50
            Name,Fee¶Ann,1.50¶Bob,2.50¶Cy,3.50 ~ Cy,3.50
            - Ann paid $1.50¶- Bob paid $2.50¶- Cy paid $3.50¶Thank you, 2030 ~ - Cy paid $3.50
            | Name | Fee |¶| --- | --- |¶| Ann | 1.50 |¶| Bob | 2.50 |¶| Cy | 3.50 | ~ | Cy | 3.50 |
            """)
    void findsTheLastOfThreeInAnyLayout(String text, String line) {
        var two = "[{\"name\": \"Ann\", \"fee\": 1.5}, {\"name\": \"Bob\", \"fee\": 2.5}";
        var page = text.replace('¶', '\n');

        assertEquals(List.of(line), texts(missing(two + "]", page)));
        assertEquals(List.of(), missing(two + ", {\"name\": \"Cy\", \"fee\": 3.5}]", page));
        assertEquals(List.of(), missing(two + ", {\"name\": \"Cy\", \"fee\": 3.5}]", page, page), "a copy");
        assertEquals(List.of(), missing(two + ", {\"name\": \"Zoe\", \"fee\": 9}]", page), "a wrong element");
    }

    @Test
    void aRowBelongsToTheInnerListThatItFollows() {
        var found = missing("""
                [{"rows": [{"name": "Ann", "fee": 1.5}]}, {"rows": [{"name": "Cy", "fee": 3.5}]}]""",
                "Club A\nAnn   1.50\nBob   2.50\nClub B\nCy    3.50\nDee   4.50");

        assertEquals(List.of("/0/rows", "/1/rows"), found.stream().map(MissingRows::list).toList());
        assertEquals(List.of("Bob   2.50", "Dee   4.50"), texts(found));
    }

    @Test
    void namesInSentencesAreNoRows() {
        assertEquals(List.of(),
                missing("[\"Acme\"]", "1.1  Acme keeps all secrets.\n1.2  The other party does so too."));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '~', textBlock = """
            2 ~ Date  Amount¶04.03.2030  Tea  2.50¶05.03.2030  Cake  4.00¶05.03.2030  Balance  6.50
            3 ~ | 2030-03-04 | Tea | 2.5 |¶| 2030-03-04 | Rent | 800 |¶| 2030-03-05 | Jam | 3.1 |
            5 ~ Tea  2.50¶Cake  4.00¶Milk  1.00¶Jam  3.00¶Bun  0.50¶Total  11.00
            0 ~ Net  10.00¶Shipping  2.00¶VAT  2.28¶Total  14.28¶Cash  20.00¶Change  5.72
            0 ~ We paid 2.50 on 04.03.2030¶We paid 4.00 on 05.03.2030
            """)
    void anEmptyListMayLackTheLongestTable(int rows, String text) {
        var passages = List.of(new Passage("", 1, text.replace('¶', '\n'), false));

        assertEquals(rows, texts(MissingRows.ofEmpty("/lines", passages).stream().toList()).size());
    }
}
