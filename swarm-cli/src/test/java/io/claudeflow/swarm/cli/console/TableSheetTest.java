package io.claudeflow.swarm.cli.console;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.NullNode;
import io.claudeflow.swarm.jobs.corrections.Answers;
import io.claudeflow.swarm.jobs.corrections.Edit;
import io.claudeflow.swarm.jobs.table.answers.Explode;
import io.claudeflow.swarm.jobs.table.layout.ItemResults;
import io.claudeflow.swarm.jobs.table.layout.ResultTable;
import io.claudeflow.swarm.kit.error.SwarmException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** Its JSON has single quotation marks. */
class TableSheetTest {
    private static final int CODE = 2;
    private static final int TOTAL = 3;
    private static final int STATE = 4;

    private final JsonNode run = JsonNodeFactory.instance.objectNode()
            .put("subtask", "each")
            .put("item", "a.pdf")
            .put("phase", "Completed")
            .put("result", json("{'code': '1', 'total': 5, 'state': 'open', 'days': ['2030-01-31']}").toString())
            .set("sources",
                    json("""
                            {'status': 'toCheck', 'values': {'/code': {'found': true, 'confirmed': true, 'was': 'I'},
                             '/state': {'found': true, 'confirmed': true}, '/total': {'found': false, 'doubt': 'why', 'proposal': 5.95}}}"""));
    private final ItemResults results = new ItemResults(List.of(run), Map.of(), false, true, Map.of(),
            Map.of("each",
                    json("""
                            {'properties': {'code': {'type': 'string'}, 'total': {'type': 'number'}, 'state': {'enum': ['paid', 'open']},
                             'days': {'items': {'type': 'string', 'format': 'date'}}}}""")),
            Explode.NONE);

    private static JsonNode json(String text) {
        return Answers.read(text.replace('\'', '"'));
    }

    private List<Edit> edits(String sheetName, String action, int column, String value) {
        var sheet = TableSheet.of(results, ResultTable.of(results), sheetName);
        return sheet.edits(JsonNodeFactory.instance.objectNode()
                .put("row", 0)
                .put("digest", sheet.digest(0))
                .put("action", action)
                .put("column", column)
                .put("value", value));
    }

    private String refusal(int column, String value) {
        return String
                .valueOf(assertThrows(SwarmException.class, () -> edits("", "correct", column, value)).getMessage());
    }

    @Test
    void aTypedValueGetsTheTypeOfItsField() {
        assertEquals(List.of(new Edit.Correct(0, "/code", json("'007'"))), edits("", "correct", CODE, "007"));
        assertEquals(List.of(new Edit.Correct(0, "/total", json("1234.50"))), edits("", "correct", TOTAL, "1.234,50"));
        assertEquals(List.of(new Edit.Correct(0, "/total", NullNode.getInstance())), edits("", "correct", TOTAL, ""));
        assertEquals(List.of(new Edit.Correct(0, "/days/0", json("'2030-02-01'"))),
                edits("days", "correct", 2, "1.2.2030"));
        assertEquals(List.of(new Edit.Correct(0, "/total", json("5.95"))), edits("", "accept", TOTAL, ""));
    }

    @Test
    void aValueThatDoesNotFitIsRefused() {
        assertEquals(
                "\"1,234\" does not fit the field total, or can be read in two ways; type a number such as 1234.50",
                refusal(TOTAL, "1,234"));
        assertEquals("\"late\" does not fit the field state; type one of paid, open",
                refusal(STATE, "late"));
        assertEquals("only the fields of an answer can be corrected", refusal(0, "b.pdf"));
    }

    @Test
    void aConfirmationCoversOnlyWhatIsShownAndItsUndoKeepsCorrections() {
        assertEquals(List.of(Edit.confirm(0, "/code"), Edit.confirm(0, "/total"), Edit.confirm(0, "/state")),
                edits("", "confirm", 0, ""));
        assertEquals(List.of(Edit.undo(0, "/state")), edits("", "unconfirm", 0, ""));
    }

    @Test
    void anItemWithADoubtIsConfirmedAtOnce() {
        var sheet = TableSheet.of(results, ResultTable.of(results), "days");
        assertEquals(Optional.empty(), sheet.wholeItem(0));
        var sources = run.withObjectProperty("sources");
        sources.putArray("doubts").add("days may lack rows");
        var item = sheet.wholeItem(0).orElseThrow();
        assertFalse(item.confirmed());
        var request = "{'action': '%s', 'row': 0, 'digest': '" + item.digest() + "'}";
        assertEquals(List.of(Edit.confirm(0, "")), sheet.edits(json(request.formatted("confirmItem"))));

        sources.remove("doubts");
        List.of("/total", "/days/0")
                .forEach(pointer -> sources.withObjectProperty("values").putObject(pointer).put("confirmed", true));
        assertTrue(sheet.wholeItem(0).orElseThrow().confirmed());
        assertEquals(List.of(Edit.undo(0, "/state"), Edit.undo(0, "/total"), Edit.undo(0, "/days/0")),
                sheet.edits(json(request.formatted("unconfirmItem"))));
    }

    @Test
    void aRowThatHasChangedIsNotConfirmed() {
        var sheet = TableSheet.of(results, ResultTable.of(results), "");
        assertEquals("the row has changed since it was shown; look at it again", assertThrows(SwarmException.class,
                () -> sheet.edits(json("{'action': 'confirm', 'row': 0, 'digest': 'earlier'}"))).getMessage());
    }
}
