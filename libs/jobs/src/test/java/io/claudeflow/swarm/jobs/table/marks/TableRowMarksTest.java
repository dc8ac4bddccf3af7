package io.claudeflow.swarm.jobs.table.marks;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.claudeflow.swarm.jobs.corrections.Answers;
import io.claudeflow.swarm.jobs.corrections.Correction;
import io.claudeflow.swarm.jobs.corrections.Edit;
import io.claudeflow.swarm.jobs.corrections.Revision;
import io.claudeflow.swarm.jobs.corrections.Tally;
import io.claudeflow.swarm.jobs.table.answers.AnswerSchema;
import io.claudeflow.swarm.jobs.table.answers.SchemaFields;
import io.claudeflow.swarm.jobs.table.runs.RunContents;
import io.claudeflow.swarm.jobs.table.runs.StoredRuns;
import io.claudeflow.swarm.tables.book.EarlierAnswer;
import io.claudeflow.swarm.tables.book.TableRules;
import io.claudeflow.swarm.tables.table.EarlierWorkbook;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests {@link SimilarRowMarks} and {@link EmptyCellMarks}. The JSON has single quotation marks. */
class TableRowMarksTest {
    private static final String BILL = "{'seller': 'Acme GmbH', 'number': 'R-4711', 'date': '2024-03-04', 'net': 100.5, 'total': 119.6}";
    private static final String EMPTY = ": it is empty, but nearly all other rows have a value; fill it in, or confirm the row";

    private final List<JsonNode> runs = new ArrayList<>();
    private final List<EarlierAnswer> earlier = new ArrayList<>();
    private final List<String> order = new ArrayList<>();
    private final Map<String, JsonNode> schemas = new HashMap<>();
    private final Map<String, List<Correction>> corrections = new HashMap<>();

    private static JsonNode json(String text) {
        return Answers.read(text.replace('\'', '"'));
    }

    private ObjectNode add(String item, String answer) {
        var run = (ObjectNode) json(
                "{'phase': 'Completed', 'subtask': 's', 'sources': {'status': 'found', 'content': '%s'}}"
                        .formatted(item));
        runs.add(run.put("item", item).put("result", answer.replace('\'', '"')));
        return run;
    }

    private static String other(int number) {
        return "{'seller': 'Shop', 'number': 'S-%d', 'date': '2024-05-%02d', 'net': %d.1, 'total': %d.2}"
                .formatted(number, number % 28 + 1, number, number);
    }

    private void addOthers(int count) {
        IntStream.range(0, count).forEach(at -> add("other" + at, other(at)));
    }

    private void edit(ObjectNode run, Edit edit) {
        var fields = new SchemaFields(MissingNode.getInstance());
        var content = RunContents.of(run);
        var revision = new Revision(new Revision.Subject(content, content, CorrectedRun.modelAnswer(run), fields),
                List.of(), Instant.now(), new Tally());
        revision.add(edit);
        corrections.put(content, revision.corrections());
        CorrectedRun.apply(run, revision.corrections(), fields);
    }

    private List<String> marks() {
        var stored = new StoredRuns();
        stored.addAll(runs);
        SimilarRowMarks.add(stored, schemas, new EarlierWorkbook(List.of(), earlier, TableRules.NONE, order),
                content -> corrections.getOrDefault(content, List.of()));
        EmptyCellMarks.add(stored, schemas, earlier, SumMarks.NONE);
        return stored.stream()
                .filter(run -> run.at("/sources/status").asText().equals("toCheck"))
                .map(run -> run.path("item").asText() + " " + run.at("/warnings/0").asText())
                .toList();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            the same values         | 119.6      | 119.60     | true
            another form of a name  | Acme GmbH  | ACME       | true
            another name            | Acme GmbH  | Acne GmbH  | true
            a misread total         | 119.6      | 118.6      | true
            a misread number        | R-4711     | R-4771     | true
            day and month exchanged | 03-04      | 04-03      | true
            an empty value          | 'R-4711'   | null       | true
            the next month          | 03-04      | 04-04      | false
            the next week's bill    | 1', 'date': '2024-03-04 | 2', 'date': '2024-03-11 | false
            another seller's bill   | Acme GmbH', 'number': 'R-4711 | Bolt AG', 'number': 'B-12 | false
            """)
    void theLaterOfTwoRowsThatNearlyAgreeNamesTheFirst(String change, String from, String to, boolean same) {
        add("a.pdf", BILL);
        addOthers(3);
        add("a.jpg", BILL.replace(from, to));

        assertEquals(same ? List.of("a.jpg to check: it is probably the same document as a.pdf") : List.of(), marks(),
                change);
    }

    @Test
    void billsForTheSameRentAndPayslipsForTheSameSalaryHaveNoMark() {
        for (int month = 1; month <= 12; month++) {
            add("rent" + month, BILL.replace("4711", "47" + month).replace("-03-", "-%02d-".formatted(month)));
            add("undated" + month, "{'seller': 'Landlord', 'total': 850.5}").put("subtask", "undated");
        }
        for (var name : List.of("Ada", "Alan")) {
            add(name,
                    "{'name': '%s', 'date': '2024-03-31', 'gross': 3100, 'tax': 600.5, 'net': 2499.5}".formatted(name))
                    .put("subtask", "payslips");
        }

        assertEquals(List.of(), marks());
    }

    @Test
    void rowsOfAnInputTableAndRowsWithOnlyCommonValuesHaveNoMark() {
        add("1", BILL).put("data", "{}");
        add("2", BILL).put("data", "{}");
        add("a.eml", "{'topic': 'Technical support', 'year': 2024, 'urgency': 3}");
        add("b.eml", "{'topic': 'Technical support', 'year': 2024, 'urgency': 3}");

        assertEquals(List.of(), marks());
    }

    @Test
    void anEarlierRowOfTheWorkbookCounts() {
        earlier.add(new EarlierAnswer("a.pdf", "1", json(BILL)));
        add("a.jpg", BILL);

        assertEquals(List.of("a.jpg to check: it is probably the same document as a.pdf of an earlier run"), marks());
    }

    @Test
    void aCorrectionMayShowADuplicateAndOnlyItsOwnConfirmationClearsTheMark() {
        var first = add("a.pdf", BILL);
        var photo = add("a.jpg", BILL.replace("-03-", "-08-"));
        assertEquals(List.of(), marks());

        edit(photo, new Edit.Correct(0, "/date", json("'2024-03-04'")));
        edit(first, new Edit.Confirm(0, ""));
        assertEquals(1, marks().size());

        runs.removeLast();
        edit(add("a.jpg", BILL), new Edit.Confirm(0, ""));
        assertEquals(List.of(), marks());
    }

    @Test
    void statementsAreComparedByTheirLines() {
        var lines = "{'lines': [{'date': '2024-03-04', 'amount': -850}, {'date': '2024-03-09', 'amount': 12.5}]}";
        add("march.pdf", lines);
        add("april.pdf", lines.replace("-03-", "-04-"));
        add("march.jpg", lines);

        assertEquals(List.of("march.jpg to check: it is probably the same document as march.pdf"), marks());
    }

    @Test
    void eachRecordOfASplitFileIsARow() {
        schemas.put("s", AnswerSchema.ofRecords(json("{'type': 'object'}")));
        add("stack.pdf", "{'records': [%s, %s, %s]}".formatted(BILL, other(500), BILL));

        assertEquals(List
                .of("stack.pdf to check: records[2].seller: it is probably the same document as record 1 of stack.pdf"),
                marks());
    }

    @Test
    void oneDuplicateAmongTenThousandRowsIsFound() {
        addOthers(10_000);
        add("photo", other(7_000));

        assertEquals(List.of("photo to check: it is probably the same document as other7000"), marks());
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            'number': null,
            'number': ' ',
            ``
            """)
    void anEmptyCellAmongFilledOnesIsToCheckUntilItsRowIsConfirmed(String empty) {
        var run = add("a.pdf", BILL.replace("'number': 'R-4711',", empty));
        addOthers(4);
        assertEquals(List.of(), marks());

        earlier.add(new EarlierAnswer("old.pdf", "1", json(other(500))));
        assertEquals(List.of("a.pdf to check: number" + EMPTY), marks());

        edit(run, new Edit.Confirm(0, ""));
        assertEquals(List.of(), marks());
    }

    @Test
    void aColumnThatIsOftenEmptyOrNoLongerAskedForHasNoMark() {
        IntStream.range(0, 12).forEach(at -> add("row" + at, other(at).replace("'Shop'", at < 3 ? "null" : "'Shop'")));
        IntStream.range(500, 700)
                .forEach(at -> earlier.add(new EarlierAnswer("old" + at, "1", json("{'iban': 'DE%d'}".formatted(at)))));

        assertEquals(List.of(), marks());
    }

    @Test
    void anEmptyCellOfALongListIsToCheck() {
        add("a.pdf", IntStream.range(0, 12)
                .mapToObj(at -> "{'amount': %s, 'note': %s}".formatted(at == 7 ? null : at, at < 6 ? null : "'x'"))
                .collect(Collectors.joining(",", "{'lines': [", "]}")));

        assertEquals(List.of("a.pdf to check: lines[7].amount" + EMPTY), marks());
    }

    @Test
    void aCreditTakesThePlaceOfADebitButALineWithNeitherIsToCheck() {
        add("a.pdf", IntStream.range(0, 44)
                .mapToObj(
                        at -> "{'balance': %d, 'debit': %s, 'credit': %s}".formatted(900 + at, at < 40 ? at + 1 : null,
                                at > 40 ? at : null))
                .collect(Collectors.joining(",", "{'lines': [", "]}")));

        assertEquals(List.of("a.pdf to check: lines[40].debit" + EMPTY), marks());
    }

    @Test
    void theOriginalStaysWithoutAMarkInARunThatLacksItsCopy() {
        order.addAll(List.of("a.pdf", "b.jpg"));
        earlier.add(new EarlierAnswer("b.jpg", "b.jpg", json(BILL)));
        add("a.pdf", BILL);

        assertEquals(List.of(), marks());
    }

    @ParameterizedTest
    @CsvSource({"/0/price, 0", "/0/count, 1"})
    void aSharedAmountIsNoLongerInDoubtOnceTheOtherFieldIsCorrected(String corrected, int expected) {
        var run = add("a.pdf", "[{'count': 2, 'price': 20, 'amount': 20}]");
        RunMarks.change(run,
                sources -> RunMarks.addDoubt(sources.withObjectProperty("values").withObjectProperty("/0/amount"),
                        "its row (line 2) has it only once, and [0].price has it too"));

        edit(run, new Edit.Correct(0, corrected, json("[10]").path(0)));

        assertEquals(expected, marks().size());
    }
}
