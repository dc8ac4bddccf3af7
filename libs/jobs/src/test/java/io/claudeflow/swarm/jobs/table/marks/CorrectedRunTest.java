package io.claudeflow.swarm.jobs.table.marks;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTimeout;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.claudeflow.swarm.jobs.corrections.Answers;
import io.claudeflow.swarm.jobs.corrections.CellEdits;
import io.claudeflow.swarm.jobs.corrections.Correction;
import io.claudeflow.swarm.jobs.corrections.Fields;
import io.claudeflow.swarm.jobs.corrections.Revision;
import io.claudeflow.swarm.jobs.corrections.Tally;
import io.claudeflow.swarm.jobs.table.answers.SchemaFields;
import io.claudeflow.swarm.jobs.table.results.EditRequest;
import io.claudeflow.swarm.kit.error.SwarmException;
import io.claudeflow.swarm.tables.table.CellEdit;
import io.claudeflow.swarm.tables.table.JsonCells;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** From an edit of one answer to the run of another answer. The JSON has single quotation marks. */
class CorrectedRunTest {
    private static final String CONTENT = "a".repeat(64);
    private static final String SCHEMA = """
            {'properties': {'total': {'type': ['number', 'null']}, 'payer': {'type': ['string', 'null']}, 'count': {'type': 'integer'},
             'due': {'type': 'string', 'format': 'date'}, 'paid': {'type': 'boolean'}, 'state': {'enum': ['Paid', 'Open']},
             'to': {'type': ['object', 'null'], 'properties': {'city': {'type': 'string'}}},
             'lines': {'type': 'array', 'items': {'properties': {'part': {'type': 'string'}, 'price': {'type': 'number'}}}}}}
            """;

    private final Fields fields = new SchemaFields(json(SCHEMA));
    private Tally tally = new Tally();
    private List<Correction> stored = List.of();

    private static JsonNode json(String text) {
        return Answers.read(text.replace('\'', '"'));
    }

    private Revision revision(String answer) {
        return new Revision(new Revision.Subject(CONTENT, "a.pdf", json(answer), fields), stored, Instant.now(), tally);
    }

    private void edit(String answer, String request) {
        tally = new Tally();
        var revision = revision(answer);
        new EditRequest("", json("{'item': 'a.pdf', " + request + "}")).edits(0, run(answer, "{}"))
                .forEach(revision::add);
        stored = revision.corrections();
    }

    private void editWorkbook(String answer, CellEdit... edits) {
        tally = new Tally();
        var workbook = new CellEdits(List.of(edits), Instant.now(), tally);
        var revision = revision(answer);
        workbook.addTo(revision);
        stored = workbook.addRestTo(revision.corrections(), fields);
    }

    private static CellEdit cell(String path, String element, int occurrence, String typed, boolean changed) {
        return new CellEdit("a.pdf", CONTENT, path, element.replace('\'', '"'), JsonCells.Cell.of(typed), changed,
                occurrence, false);
    }

    private static ObjectNode run(String answer, String more) {
        return ((ObjectNode) json(more)).put("item", "a.pdf").put("result", answer.replace('\'', '"'));
    }

    private ObjectNode corrected(String answer, String more) {
        var run = run(answer, more);
        CorrectedRun.apply(run, stored, fields);
        return run;
    }

    private String result(String answer) {
        return corrected(answer, "{}").path("result").asText().replace('"', '\'');
    }

    @Test
    void onlyItsOwnConfirmationClearsTheMarkOfADuplicate() {
        editWorkbook("{'payer':'Ada'}", cell("/payer", "", 0, "Ada", false));
        assertEquals(List.of("b.pdf", "c.pdf"), markedDuplicates());

        editWorkbook("{'payer':'Ada'}",
                new CellEdit("c.pdf", CONTENT, "/payer", "", JsonCells.Cell.of("Ada"), false, 0, false));
        assertEquals(List.of("b.pdf"), markedDuplicates());

        edit("{'payer':'Ada'}", "'undo': true");
        assertEquals(List.of("b.pdf", "c.pdf"), markedDuplicates());
    }

    private List<String> markedDuplicates() {
        var runs = Stream.of("b.pdf", "c.pdf")
                .<JsonNode>map(item -> corrected("{'payer':'Ada'}", "{'phase':'Completed','duplicateOf':'a.pdf'}")
                        .put("item", item))
                .collect(Collectors.toList());
        DuplicateMarks.add(runs, _ -> stored);
        return runs.stream().filter(DuplicateMarks::isMarked).map(run -> run.path("item").asText()).toList();
    }

    /** Turns "tea 1; jam 2" into an answer. */
    private static String lines(String brief) {
        return Stream.of(brief.split("; "))
                .map(line -> "{'part':'%s','price':%s}".formatted((Object[]) line.split(" ")))
                .collect(Collectors.joining(",", "{'lines':[", "]}"));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            another order            | tea 1; jam 2        | [1].price':9                  | jam 2; tea 1        | jam 9; tea 1
            another value            | tea 1; jam 2        | [1].price':9                  | jam 3; tea 1        | jam 9; tea 1
            other digits             | tea 1; jam 2        | [1].part':'ham'               | jam 2.00; tea 1     | ham 2.00; tea 1
            the second of two equals | tea 1; tea 1        | [1].price':9                  | tea 1; tea 1        | tea 1; tea 9
            an equal one has changed | tea 1; tea 1        | [0].price':9                  | tea 5; tea 1        | tea 9; tea 1
            the model has learned    | tea 1; tea 1        | [0].price':9                  | tea 1; tea 9        | tea 1; tea 9
            a lookalike stays        | tea 1; tea 2        | [0].price':9                  | tea 2; tea 5        | tea 2; tea 9
            two in one element       | tea 1; jam 2        | [1].price':9,'lines[1].part':'ham' | jam 2; tea 1   | ham 9; tea 1
            only a lookalike is left | tea 1; tea 2        | [0].price':9                  | tea 2               | lost
            one of two equals is left | tea 1; tea 1       | [1].price':9                  | tea 1               | lost
            both have changed        | tea 1; tea 2        | [0].price':9                  | tea 5; tea 6        | lost
            one is left, and changed | tea 1; tea 2        | [0].price':9                  | tea 5               | lost
            another value changed    | tea 1; jam 2        | [1].price':9                  | tea 1; ham 2        | lost
            """, quoteCharacter = '"')
    void aCorrectionFindsItsElementOrSaysThatItHasNone(String name, String first, String values, String second,
            String expected) {
        edit(lines(first), "'values': {'lines" + values + "}");

        var run = corrected(lines(second), "{}");

        assertEquals(lines(expected.equals("lost") ? second : expected),
                run.path("result").asText().replace('"', '\''));
        assertEquals(expected.equals("lost"), run.path("warnings").toString().contains("no longer finds its element"));
        assertEquals(expected.equals("lost") ? "toCheck" : "", run.at("/sources/status").asText());
    }

    @Test
    void aSecondCorrectionJoinsTheFirstAfterTheModelHasAnsweredAgain() {
        edit("{'lines':[{'part':'tea','price':1,'n':1}]}", "'values': {'lines[0].price': 9}");
        edit("{'lines':[{'part':'tea','price':2,'n':1}]}", "'values': {'lines[0].n': '3'}");

        assertEquals(1, stored.size());
        assertEquals("{'lines':[{'part':'tea','price':9,'n':3,'vat':7}]}",
                result("{'lines':[{'part':'tea','price':5,'n':6,'vat':7}]}"));
    }

    @Test
    void anInnerElementStaysWithItsOuterOneAlsoIfThatIsCorrected() {
        var first = "{'no':1,'day':'a','lines':[{'part':'tea','price':1}]}";
        var second = "{'no':2,'day':'b','lines':[{'part':'tea','price':1}]}";
        edit("[" + first + "," + second + "]", "'values': {'[1].lines[0].price': 9, '[1].no': 7}");
        var expected = "[{'no':7,'day':'b','lines':[{'part':'tea','price':9}]}," + first + "]";

        assertEquals(expected, result("[" + second + "," + first + "]"));
        assertEquals(expected, result("[" + second.replace("2", "3") + "," + first + "]"));
    }

    @Test
    void aConfirmedRowWinsOverALaterAnswer() {
        edit(lines("tea 1; jam 2"), "'confirm': true");

        assertEquals("2 confirmed rows", tally.summary());
        assertEquals(lines("jam 2; tea 1; ham 4"), result(lines("jam 3; tee 1; ham 4")));
    }

    @Test
    void marksGoWithTheirValuesAndDoubtsWithTheLastRow() {
        var answer = "{'total':1,'lines':[{'part':'tea'},{'part':'jam'}]}";
        var marked = """
                {'warnings': ['to check: all'], 'sources': {'status': 'toCheck', 'doubts': ['rows may be missing'],
                 'values': {'/total': {'found': false}, '/lines/0/part': {'found': false}, '/lines/1/part': {'found': true, 'line': 4}}}}""";
        edit(answer, "'values': {'total': 2}");
        assertEquals("[\"to check: rows may be missing; lines[0].part was not found in the document\"]",
                corrected(answer, marked).path("warnings").toString());
        assertEquals(json("{'found':true,'confirmed':true,'was':1}"),
                corrected(answer, marked).at("/sources/values/~1total"));

        edit(answer, "'confirm': ['total', 'lines[0]']");
        assertEquals("[\"to check: rows may be missing\"]", corrected(answer, marked).path("warnings").toString());

        edit(answer, "'confirm': ['lines[1]']");
        var run = corrected(answer, marked);
        assertEquals("found", run.at("/sources/status").asText());
        assertFalse(run.has("warnings"));
        assertEquals(4, run.at("/sources/values/~1lines~11~1part/line").asInt());
    }

    @Test
    void aCellWithJsonCorrectsWhatDiffersOrReplacesItsList() {
        edit(lines("tea 1; jam 2"), "'values': " + lines("tea 1; jam 9"));
        assertEquals(lines("jam 9; tea 5"), result(lines("jam 2; tea 5")));

        edit(lines("tea 1; jam 2"), "'values': " + lines("tea 1; jam 9; ham 3"));
        edit(lines("tea 1; jam 2"), "'values': {'lines[2].price': 4}");
        assertEquals(lines("tea 1; jam 9; ham 4"), result(lines("tea 7")));

        edit(lines("tea 7"), "'undo': ['lines']");
        assertEquals(List.of(), stored);
    }

    @Test
    void aCorrectionFillsAFieldOfTheSchemaButAddsNoOther() {
        edit("{'extra':1,'to':null}", "'values': {'extra': 2, 'payer': 'Ada', 'to.city': 'Bonn'}");

        assertEquals("{'total':1.50,'payer':'Ada','to':{'city':'Bonn'}}", result("{'total':1.50}"));
        assertEquals(1, CorrectedRun.apply(run("{}", "{}"), stored, fields));
        assertEquals("the answer for a.pdf has no value totl",
                assertThrows(SwarmException.class, () -> edit("{'total':1}", "'values': {'totl': 2}")).getMessage());
        assertThrows(SwarmException.class, () -> edit(lines("tea 1"), "'values': {'lines[1].price': 2}"));
    }

    @Test
    void aNameMayHaveFullStopsSlashesAndBrackets() {
        var answer = "{'No.':1,'a/b':{'c.d':2},'Net [EUR]':3,'0':4}";
        edit(answer, "'values': {'No.': 5, 'a/b.c.d': 6, 'Net [EUR]': 7, '0': 8}");

        assertEquals("{'No.':5,'a/b':{'c.d':6},'Net [EUR]':7,'0':8}", result(answer));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            total | '12,50'       | 12.50
            total | '€ 1.234,5'   | 1234.5
            total | '1,234.50'    | 1234.50
            total | '-,5'         | -0.5
            total | '007'         | 7
            total | ''            | null
            total | '1,234'       |
            total | 'twelve'      |
            count | '12.0'        | 12
            count | 12.5          |
            payer | 1067          | '1067'
            payer | '=1+1'        | '=1+1'
            paid  | 'Yes'         | true
            state | 'paid'        | 'Paid'
            state | 'late'        |
            due   | '3.4.2030'    | '2030-04-03'
            due   | '25/12/2030'  | '2030-12-25'
            due   | '03/04/2030'  |
            due   | '2030-02-30'  |
            """)
    void aValueGetsTheTypeOfItsFieldOrAWarning(String field, String typed, String converted) {
        edit("{}", "'values': {'" + field + "': " + typed + "}");

        assertEquals(converted == null, tally.warning().isPresent());
        assertEquals("{'" + field + "':" + (converted == null ? typed : converted) + "}",
                result("{'" + field + "':'other'}"));
    }

    @Test
    void theEditsOfAWorkbookFindTheirRowsInANewerAnswerAndCountOnce() {
        var edits = new CellEdit[]{cell("/lines/*/price", "{'part':'tea','price':1}", 1, "9,5", true),
            cell("/lines/*/price", "{'part':'jam','price':2}", 0, "8", true),
            cell("/lines/*/price", "{'part':'gone'}", 0, "7", true), cell("/payer", "", 0, "Ada", false)};
        var answer = lines("jam 3; tea 1; tea 1");
        editWorkbook(answer, edits);
        assertTrue(tally.summary().endsWith("corrected values and 1 confirmed row"), tally.summary());

        editWorkbook(answer, edits);
        assertTrue(tally.isEmpty(), tally.summary());
        assertEquals(lines("jam 8; tea 1; tea 9.5").replace("]}", "],'payer':'Ada'}"), result(answer));
        assertTrue(corrected(answer, "{}").path("warnings").toString().contains("gone"));
    }

    @Test
    void aConfirmedRowOfAWorkbookDoesNotUndoACorrectionFromElsewhere() {
        edit("{'payer':'Ada','total':1}", "'values': {'payer': 'Bob'}");
        editWorkbook("{'payer':'Ada','total':1}", cell("/payer", "", 0, "Ada", false),
                cell("/total", "", 0, "1", false));

        assertEquals("{'payer':'Bob','total':1}", result("{'payer':'Eve','total':2}"));
    }

    @Test
    void aLongListOfLookalikesTakesLinearTime() {
        var answer = lines(
                IntStream.range(0, 10_000).mapToObj(at -> "tea " + at % 2).collect(Collectors.joining("; ")));

        assertTimeout(Duration.ofSeconds(30), () -> {
            edit(answer, "'values': {'lines[9999].price': 5}, 'confirm': true");
            assertEquals(answer.replace("1}]", "5}]"), result(answer));
        });
    }
}
