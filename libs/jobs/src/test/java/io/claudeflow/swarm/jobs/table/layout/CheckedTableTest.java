package io.claudeflow.swarm.jobs.table.layout;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.MissingNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.claudeflow.swarm.client.http.Json;
import io.claudeflow.swarm.documents.sheet.CellValue;
import io.claudeflow.swarm.jobs.table.answers.Explode;
import io.claudeflow.swarm.jobs.table.results.RowsToCheck;
import io.claudeflow.swarm.jobs.table.runs.StoredField;
import io.claudeflow.swarm.kit.error.ErrorCode;
import io.claudeflow.swarm.kit.error.SwarmException;
import io.claudeflow.swarm.tables.table.CsvWriter;
import io.claudeflow.swarm.tables.table.OutputTable;
import io.claudeflow.swarm.tables.table.TableFormat;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** Tables with a row for each line item, with dates, and with sources. Its JSON has single quotation marks. */
class CheckedTableTest {
    private static final String SCHEMA = """
            {'type': 'object', '$defs': {'Line': {'properties': {'day': {'type': 'string', 'format': 'date'}}}},
             'properties': {'id': {'type': 'string'}, 'lines': {'anyOf': [{'type': 'array', 'items': {'$ref': '#/$defs/Line'}}, {'type': 'null'}]}}}""";

    private final List<String> warnings = new ArrayList<>();

    private static JsonNode json(String text) throws IOException {
        return Json.read(text.replace('\'', '"').getBytes(StandardCharsets.UTF_8));
    }

    private static ObjectNode run(String item, String answer) {
        return JsonNodeFactory.instance.objectNode()
                .put("subtask", "each")
                .put("item", item)
                .put("phase", "Completed")
                .put("result", answer.replace('\'', '"'));
    }

    private OutputTable table(String explode, JsonNode... runs) throws IOException {
        return new ItemResults(List.of(runs), Map.of(), false, true, Map.of(), Map.of("each", json(SCHEMA)),
                new Explode(explode)).table(warnings::add);
    }

    private static List<String> csv(OutputTable table) {
        return CsvWriter.lines(table).map(line -> line.replaceFirst(",(phase|Completed)", "")).toList();
    }

    @Test
    void eachElementGetsARowAndNoItemOrValueIsLost() throws IOException {
        assertEquals(
                List.of("item,id,lines.n,lines.id,lines,sum,error", "a,1,1.10,,,3,", "a,1,2,x,,3,", "b,2,,,,0,",
                        "c,,,,,,", "d,,,,none,,"),
                csv(table("lines", run("a", "{'id': 1, 'lines': [{'n': 1.10}, {'n': 2, 'id': 'x'}], 'sum': 3}"),
                        run("b", "{'id': 2, 'lines': [], 'sum': 0}"), run("c", "{'lines': null}"),
                        run("d", "{'lines': 'none'}"))));
        assertEquals(List.of("item,result.item,result,error", "a,tea,,", "a,,5,", "b,,,"),
                csv(table(".", run("a", "[{'item': 'tea'}, 5]"), run("b", "[]"))));
        assertEquals(List.of(), warnings);
    }

    @Test
    void aFieldThatIsNoArrayIsRefusedOrWarnedOf() throws IOException {
        var schema = json(SCHEMA);
        new Explode("lines").check(schema);
        new Explode("any").check(MissingNode.getInstance());
        for (var field : List.of("line", "id", ".")) {
            assertEquals("--explode " + field + ": the schema of the answers has no such array; choose among lines",
                    assertThrows(SwarmException.class, () -> new Explode(field).check(schema)).getMessage());
        }
        assertEquals(1, table("line", run("a", "{'lines': [1, 2]}")).rows().size());
        assertEquals(List.of("--explode line: no answer has such an array, so each item keeps one row"), warnings);
    }

    @Test
    void onlyTheSchemaMakesADate() throws IOException {
        var row = table("lines", run("a", "{'id': '2030-01-31', 'lines': [{'day': '2030-01-31'}]}")).rows().getFirst();
        assertNull(row.get(2).value());
        assertEquals(new CellValue.Numeric(47_514, "yyyy-mm-dd"), row.get(3).value());
    }

    @Test
    void eachRowHasTheSourcesOfItsOwnValues() throws IOException {
        var run = run("my a.pdf", "{'a/b': 1, 'lines': [2, 3]}");
        run.set("sources", json(
                "{'status': 'toCheck', 'values': {'/a~1b': {'found': true, 'line': 4}, '/lines/1': {'found': false}}}"));
        var bytes = new ByteArrayOutputStream();
        TableFormat.JSONL.write(table("lines", run), bytes, warnings::add);
        assertEquals(List.of("{'status':'found','values':{'/a~1b':{'found':true,'line':4}}}}",
                "{'status':'toCheck','values':{'/a~1b':{'found':true,'line':4},'/lines/1':{'found':false}}}}"),
                bytes.toString(StandardCharsets.UTF_8)
                        .replace('"', '\'')
                        .replaceAll(".*'sources':", "")
                        .lines()
                        .toList());
        assertTrue(table("", run).rows().getFirst().get(3).isToCheck(),
                "the cell of an array has the marks of its elements");

        var allNull = run("7", "{'lines': null}");
        allNull.set("sources", json("{'status': 'toCheck', 'values': {}}"));
        assertEquals(
                List.of("2 of 3 rows are to check: my a.pdf, item 7",
                        "To redo one: swarm task retry t --item 'my a.pdf'"),
                RowsToCheck.summary(table("lines", run, allNull), "t", null));
        assertEquals(List.of(), RowsToCheck.summary(table("", run("a", "{}")), "t", null));
    }

    @Test
    void allRowsOfAnItemStayToCheckIfItsWholeSourcesAreLost() throws IOException, InterruptedException {
        var lost = run("a", "[1, 2]").put("sourcesKey", "lost");
        lost.set("sources", json("{'status': 'toCheck', 'values': {'/0': {'found': false}}}"));
        var kept = lost.deepCopy().put("item", "b").put("sourcesKey", "kept");
        var picture = run("c", "[1]");
        picture.set("sources", json("{'status': 'notChecked', 'values': {'/0': {'found': false}}}"));
        var stored = Json
                .bytes(json("{'status': 'toCheck', 'values': {'/0': {'found': false}, '/1': {'found': true}}}"));
        StoredField.SOURCES.complete(List.of(lost, kept), key -> {
            if (key.equals("lost")) {
                throw new SwarmException(ErrorCode.NOT_FOUND, "no such key");
            }
            return stored;
        }, warnings::add);
        assertEquals(List.of("1 of 5 rows is not checked: c", "3 of 5 rows are to check: a, b"),
                RowsToCheck.summary(table(".", lost, kept, picture), "t", null).subList(0, 2));
        assertTrue(warnings.getFirst().startsWith("the sources of 1 item are incomplete"), warnings::toString);
    }
}
