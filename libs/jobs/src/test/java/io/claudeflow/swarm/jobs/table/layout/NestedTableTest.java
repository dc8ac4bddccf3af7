package io.claudeflow.swarm.jobs.table.layout;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.claudeflow.swarm.client.http.Json;
import io.claudeflow.swarm.jobs.table.answers.AnswerSchema;
import io.claudeflow.swarm.jobs.table.answers.Explode;
import io.claudeflow.swarm.kit.error.SwarmException;
import io.claudeflow.swarm.tables.table.CsvWriter;
import io.claudeflow.swarm.tables.table.OutputTable;
import io.claudeflow.swarm.tables.table.OutputTable.Lookup;
import io.claudeflow.swarm.tables.table.OutputTable.Origin;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Tables of answers that have objects, lists inside lists, or several records. Its JSON has single quotation marks. */
class NestedTableTest {
    private static final String INVOICE = """
            {'title': 'Ordered columns', 'required': ['payer', 'lines'], 'properties': {'payer': {'type': 'string'},
             'lines': {'type': 'array', 'items': {'title': 'Ordered columns', 'required': ['part', 'amount'],
                       'properties': {'amount': {'type': 'number'}, 'part': {'type': 'string'}}}}}}""";

    private final List<String> warnings = new ArrayList<>();

    private static JsonNode json(String text) throws IOException {
        return Json.read(text.replace('\'', '"').getBytes(StandardCharsets.UTF_8));
    }

    private static ObjectNode run(String item, String answer) {
        return JsonNodeFactory.instance.objectNode()
                .put("subtask", "each")
                .put("item", item)
                .put("phase", answer.isEmpty() ? "Failed" : "Completed")
                .put("result", answer.replace('\'', '"'));
    }

    private OutputTable table(JsonNode schema, String explode, JsonNode... runs) {
        new Explode(explode).check(schema);
        return new ItemResults(List.of(runs), Map.of(), false, true, Map.of(), Map.of("each", schema),
                new Explode(explode)).table(warnings::add);
    }

    private static List<String> csv(OutputTable table) {
        return CsvWriter.lines(table).map(line -> line.replaceFirst(",(phase|Completed|Failed)", "")).toList();
    }

    @Test
    void aRowNamesItsElementAsTheModelGaveIt() throws IOException {
        var run = run("a", "{'payer': 'Ada', 'lines': [{'part': 'tea', 'amount': 7, 'note': null, 'tags': [1]}]}");
        run.put("modelResult", run.path("result").asText().replace("7", "100.0"));
        run.set("sources", json(
                "{'status': 'found', 'content': 'c1', 'values': {'/lines/0/amount': {'found': true, 'was': 100.0}}}"));
        var table = table(json(INVOICE), "lines", run, run("b", "").put("content", "c2"));
        assertEquals(
                List.of(new Origin(0, "a", Lookup.FOUND, "c1", "/lines/0", "{\"amount\":100,\"part\":\"tea\"}", false),
                        new Origin(1, "b", Lookup.NONE, "c2", "", "", true)),
                table.origins());
        assertEquals("/lines/*/amount", table.paths().get("lines.amount"));
        assertEquals(Optional.of("/lines/0/amount"), table.origin(0).pointerOf("/lines/*/amount"));
        assertEquals(Optional.empty(), table.origin(1).pointerOf("/lines/*/amount"));
    }

    @Test
    void theColumnsOfFieldsAreThereWithoutAnyAnswer() throws IOException {
        assertEquals(List.of("item,payer,lines.part,lines.amount,error", "a,,,,"),
                csv(table(json(INVOICE), "lines", run("a", ""))));
    }

    @Test
    void aDoubtAboutTheItemConcernsAllItsRows() throws IOException {
        var run = run("a", "{'lines': [1, 2]}");
        run.set("sources",
                json("""
                        {'status': 'toCheck', 'doubts': ['lines lacks rows'], 'values': {'/lines/0': {'found': false}, '/lines/1': {'found': true}}}"""));
        assertEquals(2, table(json("{}"), "lines", run).count(Lookup.TO_CHECK));
        assertEquals(List.of(Lookup.TO_CHECK, Lookup.FOUND),
                table(json("{}"), "", run).sheets().getLast().table().origins().stream().map(Origin::lookup).toList(),
                "the sheet of a list has no warning that would explain the doubt");
    }

    @Test
    void eachRecordOfAFileHasItsOwnRows() throws IOException {
        var schema = AnswerSchema.ofRecords(json(INVOICE));
        var run = run("a",
                """
                        {'records': [{'payer': 'Ada', 'lines': [{'part': 'tea', 'amount': 1}, {'part': 'jam', 'amount': 2}]}, {'payer': 'Bo', 'lines': []}]}""");
        var table = table(schema, "lines", run, run("b", "{'records': []}"));
        assertEquals(List.of("item,record,payer,lines.part,lines.amount,error", "a,1,Ada,tea,1,", "a,1,Ada,jam,2,",
                "a,2,Bo,,,", "b,,,,,"), csv(table));
        assertEquals("{'payer':'Ada'}\n{'amount':2,'part':'jam'}", table.origin(1).element().replace('"', '\''));
        assertEquals("{\"payer\":\"Ada\"}", table.origin(1).elementOf(table.paths().getOrDefault("payer", "")));
        assertEquals(2, table(schema, "", run).rows().size());
        assertEquals(List.of(), warnings);
    }

    @Test
    void aPathLeadsThroughObjectsAndLists() throws IOException {
        var answer = run("a",
                "{'id': 1, 'shop': {'city': 'Ulm', 'orders': [{'no': 7, 'parts': ['x', 'y']}, {'no': 8, 'parts': []}]}}");
        assertEquals(List.of("item,id,shop.city,shop.orders.no,shop.orders.parts,error", "a,1,Ulm,7,x,", "a,1,Ulm,7,y,",
                "a,1,Ulm,8,,"), csv(table(json("{}"), "shop.orders.parts", answer)));
        assertEquals(List.of("item,a.b,a,error", "a,1,\"{\"\"b\"\":[3]}\",", "a,2,\"{\"\"b\"\":[3]}\","),
                csv(table(json("{}"), "a.b", run("a", "{'a.b': [1, 2], 'a': {'b': [3]}}"))));
        assertEquals(List.of(), warnings);
        assertEquals("item,id,shop,error", csv(table(json("{}"), "shop.order", answer)).getFirst());
        assertEquals(List.of("--explode shop.order: no answer has such an array, so it adds no rows"), warnings);
    }

    private static List<String> sheets(OutputTable table) {
        return table.sheets()
                .stream()
                .map(tab -> tab.name() + " " + new TreeSet<>(tab.hidden()) + " "
                        + String.join(" | ", csv(tab.table())).replaceAll("\"[\\[{][^ ]*?[\\]}]\"(?=,)", "JSON"))
                .toList();
    }

    @Test
    void aWorkbookHasColumnsForObjectsAndASheetForEachList() throws IOException {
        var run = run("a",
                """
                        {'parties': {'borrower': 'Ada', 'lenders': ['Bo', 'Cy']}, 'loans': [{'item': 'car', 'rate': {'max': 1.50}, 'fees': [{'sum': 3}]}]}""");
        run.set("sources",
                json("""
                        {'status': 'toCheck', 'values': {'/parties/lenders/1': {'found': false}, '/parties/borrower': {'found': true}}}"""));
        var table = table(json("{}"), "", run, run("b", ""));
        assertEquals(
                List.of("Answers [loans, parties] item,parties,loans,error,parties.borrower | a,JSON,JSON,,Ada | b,,,,",
                        "parties.lenders [] item,parties.lenders #,lenders | a,1,Bo | a,2,Cy",
                        "loans [] item,loans #,result.item,rate.max | a,1,car,1.50",
                        "loans.fees [] item,loans #,loans.fees #,sum | a,1,1,3"),
                sheets(table));
        assertEquals("item,parties,loans,error", csv(table).getFirst());
        var lenders = table.sheets().get(1).table();
        assertEquals(List.of(Lookup.FOUND, Lookup.TO_CHECK), lenders.origins().stream().map(Origin::lookup).toList());
        assertEquals(Map.of("lenders", "/parties/lenders/*"), lenders.paths());
    }

    @Test
    void theListsOfAnExplodedTableAreListedOnce() throws IOException {
        assertEquals(List.of(
                "Answers [lines.tags, notes] item,notes,lines.n,lines.tags,error,lines # | a,JSON,1,JSON,,1 | a,JSON,2,,,2",
                "notes [] item,notes #,notes | a,1,x", "lines.tags [] item,lines #,lines.tags #,tags | a,1,1,y"),
                sheets(table(json("{}"), "lines",
                        run("a", "{'notes': ['x'], 'lines': [{'n': 1, 'tags': ['y']}, {'n': 2}]}"))));
    }

    @Test
    void aColumnStaysVisibleIfNothingElseShowsOneOfItsValues() throws IOException {
        assertEquals(List.of("Answers [] item,to,error,to.name | a,JSON,,Ada | b,nobody,,"),
                sheets(table(json("{}"), "", run("a", "{'to': {'name': 'Ada'}}"), run("b", "{'to': 'nobody'}"))));
        assertEquals(List.of(),
                table(json("{}"), "to", run("a", "{'to': [{'name': 'Ada'}]}"), run("b", "{'to': {'name': 'Bo'}}"))
                        .tabs());
        var map = IntStream.range(0, 501).mapToObj(at -> "'k" + at + "': 1").collect(Collectors.joining(", "));
        assertEquals(List.of(), table(json("{}"), "", run("a", "{'map': {" + map + "}}")).tabs());
    }

    @Test
    void theSheetsFollowASchemaThatContainsItself() throws IOException {
        var schema = json(
                """
                        {'properties': {'tree': {'$ref': '#/$defs/Node'}},
                         '$defs': {'Node': {'properties': {'name': {'type': 'string'}, 'nodes': {'items': {'$ref': '#/$defs/Node'}}}}}}""");
        assertEquals(List.of("Answers [] item,error,tree.name | a,,", "tree.nodes [] item,tree.nodes #,nodes"),
                sheets(table(schema, "", run("a", ""))));
    }

    @Test
    void sheetsHaveNamesThatExcelTakes() throws IOException {
        var names = table(json("{}"), "", run("a", """
                {'answers': [1], 'in/out': [1], 'Tax': [1], 'tax': [1], 'income_statement': {'operating_income': [1]},
                 'a name of more than thirty-one characters': [1]}""")).sheets().stream().map(OutputTable.Tab::name);
        assertEquals(
                List.of("Answers", "answers~", "in_out", "Tax~", "tax~", "operating_income",
                        "a name of more than thir~"),
                names.map(name -> name.replaceFirst("~[0-9a-f]{6}", "~")).toList());
    }

    @Test
    void aWrongPathIsRefusedWithThePossibleOnes() throws IOException {
        var schema = json(
                """
                        {'properties': {'shop': {'$ref': '#/$defs/Shop'}},
                         '$defs': {'Shop': {'properties': {'orders': {'items': {'properties': {'parts': {'type': 'array'}}}}}}}}""");
        new Explode("shop.orders.parts").check(schema);
        assertEquals(
                "--explode parts: the schema of the answers has no such array; choose among shop.orders, shop.orders.parts",
                assertThrows(SwarmException.class, () -> new Explode("parts").check(schema)).getMessage());
    }
}
