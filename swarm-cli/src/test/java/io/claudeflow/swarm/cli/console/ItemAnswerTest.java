package io.claudeflow.swarm.cli.console;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.NullNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.claudeflow.swarm.client.kube.KubeObject;
import io.claudeflow.swarm.client.task.NamedTask;
import io.claudeflow.swarm.jobs.corrections.Answers;
import io.claudeflow.swarm.jobs.corrections.Edit;
import io.claudeflow.swarm.jobs.table.answers.Explode;
import io.claudeflow.swarm.jobs.table.layout.ItemResults;
import io.claudeflow.swarm.jobs.table.layout.ResultTable;
import io.claudeflow.swarm.jobs.table.layout.ReviewMark;
import io.claudeflow.swarm.kit.error.SwarmException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/** Its JSON has single quotation marks. */
class ItemAnswerTest {
    private static final String ANSWER = "{'code': '1', 'total': 5, 'state': 'open', 'days': ['2030-01-31']}";

    private final ObjectNode run = JsonNodeFactory.instance.objectNode()
            .put("subtask", "each")
            .put("item", "a.pdf")
            .put("phase", "Completed")
            .put("result", json(ANSWER).toString())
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

    private ItemAnswer answer() {
        return ItemAnswer.of(results, 0);
    }

    private List<Edit> edits(String action, String value, String... pointers) {
        var request = JsonNodeFactory.instance.objectNode()
                .put("digest", answer().digest())
                .put("action", action)
                .put("value", value);
        List.of(pointers).forEach(request.putArray("pointers")::add);
        return answer().edits(0, request);
    }

    private String refusal(String value, String pointer) {
        return String.valueOf(assertThrows(SwarmException.class, () -> edits("set", value, pointer)).getMessage());
    }

    @Test
    void aTypedValueGetsTheTypeOfItsField() {
        assertEquals(List.of(new Edit.Correct(0, "/code", json("'007'"))), edits("set", "007", "/code"));
        assertEquals(List.of(new Edit.Correct(0, "/total", json("1234.50"))), edits("set", "1.234,50", "/total"));
        assertEquals(List.of(new Edit.Correct(0, "/total", NullNode.getInstance())), edits("set", "", "/total"));
        assertEquals(List.of(new Edit.Correct(0, "/days/0", json("'2030-02-01'"))),
                edits("set", "1.2.2030", "/days/0"));
    }

    @Test
    void anEditReachesTheSecondSubtaskOfAnItem() {
        var both = results.with(List.of(run, run.deepCopy().put("subtask", "other").put("result", "{\"tax\": 1}")),
                Map.of());
        var task = new NamedTask("t", null, new KubeObject(JsonNodeFactory.instance.objectNode()));
        var loaded = new LoadedTables.Loaded(task, "", both, ResultTable.of(both), List.of(), "", null);

        assertEquals(1, ReviewEndpoints.edited(loaded, "a.pdf", ItemAnswer.of(both, 1).digest()).run());
        assertEquals(0, ReviewEndpoints.edited(loaded, "a.pdf", answer().digest()).run());
    }

    @Test
    void aValueThatDoesNotFitIsRefused() {
        assertEquals(
                "\"1,234\" does not fit the field total, or can be read in two ways; type a number such as 1234.50",
                refusal("1,234", "/total"));
        assertEquals("\"1e400\" does not fit the field total; type a number such as 1234.50",
                refusal("1e400", "/total"));
        assertEquals("\"late\" does not fit the field state; type one of paid, open", refusal("late", "/state"));
        assertEquals("a value is named by a JSON pointer, which begins with a slash", refusal("b.pdf", "item"));
    }

    @Test
    void theValueOfTheModelCanBeConfirmedEvenIfItDoesNotFit() {
        run.put("result", json("{'days': ['next week']}").toString());
        assertEquals(List.of(new Edit.Correct(0, "/days/0", json("'next week'"))),
                edits("set", "next week", "/days/0"));
    }

    @Test
    void aConfirmationCoversOnlyWhatIsShownAndItsUndoKeepsCorrections() {
        assertEquals(List.of(Edit.confirm(0, "/code"), Edit.confirm(0, "/total")),
                edits("confirm", "", "/code", "/total"));
        assertEquals(List.of(Edit.undo(0, "/state")), edits("unconfirm", "", "/code", "/total", "/state"));
    }

    @Test
    void anItemWithADoubtIsConfirmedAtOnce() {
        assertEquals(Optional.empty(), answer().isWholeItemConfirmed());
        var sources = run.withObjectProperty("sources");
        sources.putArray("doubts").add("days may lack rows");
        assertEquals(Optional.of(false), answer().isWholeItemConfirmed());
        assertEquals(List.of(new ReviewMark(0, "a.pdf", "/total"), new ReviewMark(0, "a.pdf", "")),
                ReviewMark.all(results, ResultTable.of(results)));
        assertEquals(List.of(Edit.confirm(0, "")), edits("confirm", "", ""));

        sources.remove("doubts");
        List.of("/total", "/days/0")
                .forEach(pointer -> sources.withObjectProperty("values").putObject(pointer).put("confirmed", true));
        assertEquals(Optional.of(true), answer().isWholeItemConfirmed());
        assertEquals(List.of(Edit.undo(0, "/state"), Edit.undo(0, "/total"), Edit.undo(0, "/days/0")),
                edits("unconfirm", "", ""));
    }

    @Test
    void anEditOutlastsOtherCorrectionsButNoOtherAnswerOrList() {
        var digest = answer().digest();
        run.set("modelResult", run.path("result"));
        run.put("result", json(ANSWER.replace("5", "6")).toString());
        assertEquals(digest, answer().digest());
        run.put("result", json(ANSWER.replace("[", "['2030-01-01', ")).toString());
        assertNotEquals(digest, answer().digest());

        run.put("result", json(ANSWER.replace("5", "6")).toString()).remove("modelResult");
        assertEquals("the row has changed since it was shown; look at it again", assertThrows(SwarmException.class,
                () -> answer().edits(0, json("{'action': 'confirm', 'pointers': [''], 'digest': '" + digest + "'}")))
                .getMessage());
    }

    @Test
    void aSimilarDocumentAPictureOrARuleProposesOneValue() {
        assertEquals("5.95", answer().value("/total").proposal());
        assertEquals("13.40", proposal("/total", "'doubt': 'the picture seems to say 13,40'"));
        assertEquals("13.40", proposal("/total",
                "'doubt': 'the picture seems to say 13.40, and the rule a = total gives 7, but total is 5', 'computed': '7'"));
        assertEquals("7.00", proposal("/total", "'doubt': 'a rule is broken', 'computed': '7.00'"));
        assertEquals("2030-01-30", proposal("/days/0", "'doubt': 'the picture seems to say 30/01/2030'"));
        assertNull(proposal("/total", "'doubt': 'the picture seems to say 13.40 or 18.40'"));
        assertNull(proposal("/days/0", "'doubt': 'the picture seems to say 03/04/2030'"));
    }

    private @Nullable String proposal(String pointer, String facts) {
        run.withObject("/sources/values").set(pointer, json("{'found': false, " + facts + "}"));
        return answer().value(pointer).proposal();
    }

    @Test
    void aClickedWordIsReadByTheTypeOfItsField() {
        assertEquals(List.of("1234.50"), clicked("/total", "Summe 1.234,50€ brutto", "1.234,50€"));
        assertEquals(List.of("13.40"), clicked("/total", "TOTAL RM13.40", "RM13.40"));
        assertEquals(List.of(), clicked("/total", "TOTAL 13.40", "TOTAL"));
        assertEquals(List.of("2030-03-04"), clicked("/days/0", "Due March 4th, 2030 at noon", "March"));
        assertEquals(2, clicked("/days/0", "Due 03/04/2030", "03/04/2030").size());
        assertEquals(List.of("007"), clicked("/code", "No. 007 of 12", "007"));
    }

    @Test
    void aClickedAmountIsNotSilentlyJoinedWithTheQuantityBeforeIt() {
        assertEquals(List.of("2997.39", "997.39"), clicked("/total", "Paper 2 997,39", "997,39"));
        assertEquals(List.of("2997.39", "2"), clicked("/total", "Paper 2 997,39", "2"));
        assertEquals(List.of("2997.39"), clicked("/total", "Total 2 997,39", "2 997,39"));
        assertEquals(List.of("13.40"), clicked("/total", "13.40", "40"));
    }

    private List<String> clicked(String pointer, String line, String word) {
        return answer().input(pointer).readings(line, line.indexOf(word), line.indexOf(word) + word.length());
    }
}
