package io.claudeflow.swarm.documents.source;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import io.claudeflow.swarm.documents.Passage;
import io.claudeflow.swarm.kit.bus.Json;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** In a text, ¶ ends a line. An element is written as its name, its amount and its day in March 2024, of which the day is optional. */
class ElementRowsTest {
    private static JsonNode answer(String brief) {
        return Json.read(Stream.of(brief.split(", "))
                .map(element -> element.split(" "))
                .map(parts -> "{\"name\": \"%s\", \"amount\": %s%s}".formatted(parts[0], parts[1],
                        parts.length > 2 ? ", \"day\": \"2024-03-" + parts[2] + "\"" : ""))
                .collect(Collectors.joining(",", "[", "]")), JsonNode.class);
    }

    private static List<Passage> page(String text) {
        return List.of(new Passage("", 1, text.replace('¶', '\n'), false));
    }

    private static Lookup lookUp(String brief, String text) {
        return Lookup.inDocument(answer(brief), MissingNode.getInstance(), page(text));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            one line          | Bolt  1.10¶Nuts  2.20¶Wire  3.30¶Total  6.60
            name above        | Bolt¶  1.10¶Nuts¶  2.20¶Wire¶  3.30¶Total  6.60
            name below        | A1  1.10¶Bolt¶A2  2.20¶Nuts¶A3  3.30¶Wire
            wrapped           | Bolt¶of steel¶and zinc  1.10¶Nuts  2.20¶Wire¶of copper  3.30
            with a summary    | Bolt  1.10¶Nuts  2.20¶Wire  3.30¶Tax on  2.20  0.22¶Tax on  1.10  0.11
            single blanks     | Bolt 1.10¶Nuts 2.20¶Wire 3.30
            a CSV file        | name,amount¶Bolt,1.10¶Nuts,2.20¶Wire,3.30
            """)
    void anAmountCountsOnlyInItsOwnRow(String layout, String text) {
        assertEquals(List.of(), lookUp("Bolt 1.1, Nuts 2.2, Wire 3.3", text).missing(), layout);
        assertEquals(List.of(), lookUp("Wire 3.3, Bolt 1.1, Nuts 2.2", text).missing(), layout);
        assertEquals(List.of("/1/amount"), lookUp("Bolt 1.1, Nuts 3.3, Wire 3.3", text).missing(), layout);
        assertEquals(List.of("/2/amount"), lookUp("Bolt 1.1, Nuts 2.2, Wire 2.2", text).missing(), layout);
        assertEquals(List.of("/0/amount", "/2/amount"), lookUp("Bolt 3.3, Nuts 2.2, Wire 1.1", text).missing(), layout);
    }

    @Test
    void theMarkNamesTheOtherRow() {
        assertEquals(Map.of("/0/amount", "it is not in its own row, but in the row of [1] (page 1, line 2)"),
                lookUp("Bolt 2.2, Nuts 2.2", "Bolt  1.10¶Nuts  2.20").doubts());
        assertEquals(List.of("/0/amount", "/1/amount"),
                lookUp("Bolt 2.2, Nuts 1.1", "Bolt  1.10¶Nuts  2.20").missing());
    }

    @Test
    void aSignFromAnotherRowIsNotFound() {
        var text = "Loan  -50.00¶Back  50.00¶Fees  -1.00";

        assertEquals(List.of(), lookUp("Loan -50, Back 50, Fees -1", text).missing());
        assertEquals(List.of("/0/amount"), lookUp("Loan 50, Back 50, Fees -1", text).missing());
        assertEquals(Map.of("/2/amount", "its row (page 1, line 3) has it as a negative amount"),
                lookUp("Loan -50, Back 50, Fees 1", text + "¶Sum of fees  1.00").doubts());
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            13.03.2024  Shop  5.00¶            Shop  5.00¶            Cafe  5.00¶14.03.2024  Shop  7.00
            13.03.2024¶Shop  5.00¶Shop  5.00¶Cafe  5.00¶14.03.2024¶Shop  7.00
            13.03.2024  Shop  5.00¶            Shop  5.00¶            Cafe on 11.03.2024  5.00¶14.03.2024  Shop  7.00
            """)
    void aDateMayStandOnceForSeveralRowsAndRowsMayRepeat(String text) {
        var right = "Shop 5 13, Shop 5 13, Cafe 5 13, Shop 7 14";

        assertEquals(List.of(), lookUp(right, text).missing());
        assertEquals(Optional.empty(), RepeatedRows.doubt(answer(right), MissingNode.getInstance(), page(text)));
    }

    @Test
    void aDateOfAnotherRowIsNotFoundIfTheRowHasItsOwn() {
        assertEquals(List.of("/1/day"), lookUp("Shop 5 13, Cafe 6 13, Rent 7 15",
                "13.03.2024  Shop  5.00¶14.03.2024  Cafe  6.00¶15.03.2024  Rent  7.00").missing());
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            Start  100.00¶13.03.2024 Wage 50.00 150.00¶14.03.2024 Shop 20.00 130.00¶15.03.2024 Cafe 5.00 125.00¶16.03.2024 Rent 30.00 95.00¶17.03.2024 Gift 9.00 104.00
            17.03.2024 Gift 9.00 104.00¶16.03.2024 Rent 30.00 95.00¶15.03.2024 Cafe 5.00 125.00¶14.03.2024 Shop 20.00 130.00¶13.03.2024 Wage 50.00 150.00¶Start  100.00
            13.03.2024  Wage         50.00¶14.03.2024  Shop  20.00¶15.03.2024  Cafe   5.00¶16.03.2024  Rent  30.00¶17.03.2024  Gift          9.00
            13.03.2024 Wage 50.00 C¶14.03.2024 Shop 20.00 D¶15.03.2024 Cafe 5.00 D¶16.03.2024 Rent 30.00 D¶17.03.2024 Gift 9.00 C
            13.03.2024 Wage 50,00 H¶14.03.2024 Shop 20,00 S¶15.03.2024 Cafe 5,00 S¶16.03.2024 Rent 30,00 S¶17.03.2024 Gift 9,00 H
            13.03.2024;Wage;;50.00¶14.03.2024;Shop;20.00;¶15.03.2024;Cafe;5.00;¶16.03.2024;Rent;30.00;¶17.03.2024;Gift;;9.00
            Deposits¶13.03.2024  Wage  50.00¶17.03.2024  Gift   9.00¶Withdrawals¶14.03.2024  Shop  20.00¶15.03.2024  Cafe   5.00¶16.03.2024  Rent  30.00
            """)
    void aStatementMayShowItsSignsWithoutAMinus(String text) {
        var right = "Wage 50 13, Shop -20 14, Cafe -5 15, Rent -30 16, Gift 9 17";

        assertEquals(List.of(), lookUp(right, text).missing());
        assertEquals(List.of("/2/amount"), lookUp(right.replace("-5 ", "5 "), text).missing());
        assertEquals(List.of("/4/amount"), lookUp(right.replace(" 9 ", " -9 "), text).missing());
    }

    @Test
    void aMinusThatNothingShowsIsNotFound() {
        assertEquals(List.of("/1/amount"), lookUp("Shop 5 13, Cafe -6 14, Rent 7 15",
                "13.03.2024  Shop  5.00¶14.03.2024  Cafe  6.00¶15.03.2024  Rent  7.00").missing());
    }

    @Test
    void twoFieldsShareACellOnlyIfTheRowHasNoOther() {
        var answer = Json.read("""
                [{"name": "Bolt", "price": 2.5, "sum": 5}, {"name": "Nuts", "price": 3.5, "sum": 3.5}]""",
                JsonNode.class);
        Function<String, Map<String, String>> doubts = row -> Lookup
                .inDocument(answer, MissingNode.getInstance(), page("Bolt  2  2.50  5.00¶" + row))
                .doubts();

        assertEquals(Map.of(), doubts.apply("Nuts  1  3.50  3.50"));
        assertEquals(Map.of(), doubts.apply("Nuts           3.50"));
        assertEquals(Map.of("/1/sum", "its row (page 1, line 2) has it only once, and [1].price has it too"),
                doubts.apply("Nuts  2  3.50  7.00"));
    }

    @Test
    void theCellsOfATableAreNoRows() {
        assertEquals(List.of(), lookUp("East 10.5, East 11.5, West 20.5, West 21.5",
                "East  10.5  11.5¶West  20.5  21.5¶Sales in the East rose by 9.5¶and in the West by 4.9").missing());
    }

    @Test
    void aDescriptionOfAnotherRowIsNotFound() {
        assertEquals(List.of("/0/name"),
                lookUp("Nuts 1.1 13, Nuts 2.2 14, Wire 3.3 15",
                        "13.03.2024  Bolt  1.10¶14.03.2024  Nuts  2.20¶15.03.2024  Wire  3.30").missing());
    }

    @Test
    void aRateThatOnlyTheSummaryNamesIsFoundForEachRow() {
        var text = "Bolt  1.10  A¶of steel¶and zinc¶Nuts  2.20  B¶Wire  3.30  A¶Total  6.60¶A  19 %  0.70¶B  7 %  0.14";

        assertEquals(List.of(), lookUp("Bolt 19, Nuts 7, Wire 19", text).missing());
        assertEquals(List.of(), lookUp("Bolt 19, Wire 19", text).missing());
    }

    @Test
    void aQuantityOfOneMayBeLeftOut() {
        assertEquals(List.of(),
                lookUp("Bolt 1, Nuts 1, Wire 3", "Bolt  1 x  2.00¶Nuts  4.00¶Wire  3 x  6.00").missing());
    }

    @Test
    void aValueThatIsOnManyEarlierLinesIsStillFoundInItsRow() {
        var text = IntStream.range(0, 100)
                .mapToObj(at -> "P" + at + "  7  " + at + ".50¶")
                .collect(Collectors.joining());
        var brief = IntStream.range(0, 100).mapToObj(at -> "P" + at + " " + at + ".5, ").collect(Collectors.joining());

        assertEquals(List.of(), lookUp(brief + "Last 7", text + "Last  1  7.00").missing());
    }

    @Test
    void oneWrongAmountAmongThousandsOfSimilarRowsIsMarked() {
        var rows = IntStream.range(0, 5_000).boxed().toList();
        var text = rows.stream()
                .map(at -> "%d.03.2024  Shop¶    card 4711  %d.50".formatted(10 + at / 250, at % 7 + 2))
                .collect(Collectors.joining("¶"));
        var brief = rows.stream()
                .map(at -> "Shop %d.5 %d".formatted((at == 3_000 ? at + 1 : at) % 7 + 2, 10 + at / 250))
                .collect(Collectors.joining(", "));

        var lookup = lookUp(brief, text);

        assertEquals(List.of("/3000/amount"), lookup.missing());
        assertEquals(10_000, Objects.requireNonNull(lookup.found().get("/4999/amount")).line());
    }
}
