package io.claudeflow.swarm.jobs.table.marks;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertLinesMatch;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.claudeflow.swarm.client.caller.Listener;
import io.claudeflow.swarm.jobs.corrections.Answers;
import io.claudeflow.swarm.jobs.corrections.Correction;
import io.claudeflow.swarm.jobs.corrections.Edit;
import io.claudeflow.swarm.jobs.corrections.Revision;
import io.claudeflow.swarm.jobs.corrections.Tally;
import io.claudeflow.swarm.jobs.table.answers.AnswerSchema;
import io.claudeflow.swarm.jobs.table.answers.Explode;
import io.claudeflow.swarm.jobs.table.answers.SchemaFields;
import io.claudeflow.swarm.jobs.table.file.TableFile;
import io.claudeflow.swarm.jobs.table.layout.ItemResults;
import io.claudeflow.swarm.jobs.table.runs.RunContents;
import io.claudeflow.swarm.jobs.table.runs.StoredRuns;
import io.claudeflow.swarm.jobs.table.runs.StoredTexts;
import io.claudeflow.swarm.tables.book.StoreState;
import io.claudeflow.swarm.tables.book.TableRules;
import io.claudeflow.swarm.tables.table.EarlierWorkbook;
import java.math.BigDecimal;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The JSON has single quotation marks. */
class SumMarksTest {
    private static final String RULE = "net + tax = total";
    private static final String RIGHT = "{'net': 252.1, 'tax': 47.9, 'total': 300}";
    private static final String WRONG = "{'net': 46.68, 'tax': 9.34, 'total': 46.68}";
    private static final String REASON = "the rule net + tax = total gives 56.02, but total is 46.68";
    private static final TableRules STATED = new TableRules(List.of(RULE), List.of(), List.of());

    private final List<String> warnings = new ArrayList<>();
    private final List<String> read = new ArrayList<>();
    private final Map<String, String> texts = new HashMap<>();
    private List<JsonNode> schemas = List.of();
    private List<Correction> corrections = List.of();
    private EarlierWorkbook earlier = EarlierWorkbook.NONE;

    private static JsonNode json(String text) {
        return Answers.read(text.replace('\'', '"'));
    }

    /** The content of the item is its name. */
    private static ObjectNode run(String item, String answer) {
        var run = JsonNodeFactory.instance.objectNode()
                .put("item", item)
                .put("phase", "Completed")
                .put("result", answer.replace('\'', '"'));
        var values = run.putObject("sources").put("status", "found").put("content", item).putObject("values");
        Answers.leaves(json(answer), "", (pointer, _) -> values.putObject(pointer).put("found", true).put("line", 1));
        return run;
    }

    private SumMarks add(List<JsonNode> runs, TableRules given) throws InterruptedException {
        var stored = new StoredTexts(contents -> {
            read.addAll(contents);
            return contents.stream().collect(Collectors.toMap(one -> one, one -> texts.getOrDefault(one, "")));
        });
        return SumMarks.add(runs, new SumMarks.Context(schemas, given, earlier, stored, _ -> corrections),
                warnings::add);
    }

    private static List<String> marks(List<JsonNode> runs) {
        return runs.stream()
                .filter(run -> run.at("/sources/status").asText().equals("toCheck"))
                .map(run -> run.path("item").asText() + " " + run.at("/warnings/0").asText())
                .toList();
    }

    @Test
    void aMarkNamesTheRuleAndBothAmountsAndOnlyBrokenRowsAreRead() throws InterruptedException {
        var runs = new StoredRuns();
        runs.addAll(List.of(run("a", RIGHT), run("b", WRONG), run("c", "{'net': 10.5, 'tax': 2, 'total': 17.4}")));
        texts.put("c", "Net 10.50\nTax 2.00\nFreight 4.90\nTotal 17.40");

        assertEquals(List.of("Checked by a rule that the table shows: " + RULE), add(runs, TableRules.NONE).summary());
        assertEquals(List.of("b to check: total: " + REASON), marks(runs));
        assertEquals(List.of("b", "c"), read);
    }

    @Test
    void onlyATableWithSourcesAndTwoNumberColumnsSaysThatNoSumWasChecked() throws InterruptedException {
        assertLinesMatch(List.of("No sum was checked, .*"), add(List.of(run("a", WRONG)), TableRules.NONE).summary());
        assertEquals(List.of(), add(List.of(run("a", "{'payer': 'Ada', 'total': 5}")), TableRules.NONE).summary());
        assertEquals(List.of(), add(List.of(run("a", RIGHT).without("sources")), TableRules.NONE).summary());
    }

    @Test
    void aStatedRuleAlsoMarksARecordWhoseValuesWereNotLookedUp() throws InterruptedException {
        schemas = List.of(AnswerSchema.ofRecords(json("{}")));
        var run = run("a", "{'records': [" + RIGHT + ", " + WRONG + "]}");
        run.putObject("sources").put("status", "notChecked").put("content", "a");

        assertEquals(List.of("Checked by your rule: " + RULE), add(List.of(run), STATED).summary());
        assertEquals(List.of("a to check: records[1].total: " + REASON), marks(List.of(run)));
        assertEquals(List.of(), read);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            total         |               | net:
            net tax total |               | ''
                          | net tax total |
            total         | net tax       |
            """)
    void aConfirmationClearsTheMarkButAWrongCorrectionDoesNot(@Nullable String corrected, @Nullable String confirmed,
            @Nullable String place) throws InterruptedException {
        var run = run("a", WRONG);
        run.at("/sources/values").forEachEntry((pointer, facts) -> {
            if ((corrected + " " + confirmed).contains(pointer.substring(1))) {
                ((ObjectNode) facts).put("confirmed", true);
            }
            if (String.valueOf(corrected).contains(pointer.substring(1))) {
                ((ObjectNode) facts).put("was", 1);
            }
        });

        var _ = add(List.of(run), STATED);

        assertEquals(place == null ? List.of() : List.of("a to check: " + (place + " " + REASON).strip()),
                marks(List.of(run)));
    }

    private List<String> marksAfter(Edit edit, int second) throws InterruptedException {
        var fields = new SchemaFields(JsonNodeFactory.instance.missingNode());
        var revision = new Revision(new Revision.Subject("a", "a", json(RIGHT), fields), corrections,
                Instant.ofEpochSecond(second), new Tally());
        revision.add(edit);
        corrections = revision.corrections();
        var run = run("a", RIGHT);
        CorrectedRun.apply(run, corrections, fields);
        var _ = add(List.of(run), STATED);
        return marks(List.of(run));
    }

    @Test
    void aNumberThatIsMistypedAfterAConfirmationIsMarkedUntilTheNextOne() throws InterruptedException {
        assertEquals(List.of(), marksAfter(new Edit.Confirm(0, ""), 1));
        assertEquals(List.of("a to check: the rule " + RULE + " gives 300, but total is 3000"),
                marksAfter(new Edit.Correct(0, "/total", JsonNodeFactory.instance.numberNode(3000)), 2));
        assertEquals(List.of(), marksAfter(new Edit.Confirm(0, ""), 3));
    }

    /** Does what a command does with the runs of one month. */
    private SumMarks update(TableFile file, TableRules given, JsonNode... all) throws InterruptedException {
        var runs = List.of(all);
        earlier = file.earlier(runs.stream().map(RunContents::of).collect(Collectors.toSet()), _ -> Set.of(),
                Listener.SILENT);
        var sums = add(runs, given);
        var table = new ItemResults(runs, Map.of(), false, true).exploded(new Explode("lines"))
                .with(sums)
                .table(_ -> {});
        var _ = file.write(table, StoreState.COMPLETE, "task", Listener.SILENT);
        return sums;
    }

    @Test
    void aWorkbookChecksLaterRunsWithItsRowsAndItsRules(@TempDir Path folder) throws InterruptedException {
        var file = new TableFile(folder.resolve("book.xlsx"));
        var lines = "sum(lines.amount) = net";
        var january = "{'net':46.68,'lines':[{'amount':46.68}]}";
        assertEquals(TableRules.NONE, update(file, TableRules.NONE, run("jan", january)).applied());

        var february = update(file, TableRules.NONE, run("feb", "{'net': 21.37, 'lines': [{'amount': 21.37}]}"));
        assertEquals(january.replace('\'', '"'), earlier.answers().getFirst().answer().toString());
        assertEquals(List.of(lines), february.applied().found());

        var wrong = "{'net': 9.5, 'lines': [{'amount': 4.75}, {'amount': 4.75}, {'amount': 4.75}]}";
        var march = run("mar", wrong);
        update(file, TableRules.NONE, march);
        assertEquals(List.of("mar to check: net: the rule " + lines + " gives 14.25, but net is 9.50"),
                marks(List.of(march)));

        update(file, new TableRules(List.of(), List.of(), List.of(lines)), run("feb", january));
        assertEquals(List.of("jan", "feb", "mar"), earlier.contents());
        assertEquals(3, earlier.answers().getLast().answer().path("lines").size());
        assertEquals(TableRules.NONE, update(file, TableRules.NONE, run("mar", wrong)).applied());
    }

    @Test
    void aLargeTableIsCheckedWithTheRulesOfASample() throws InterruptedException {
        var random = new Random(1);
        var runs = IntStream.range(0, 10_000).<JsonNode>mapToObj(row -> {
            var cents = random.ints(20, 1, 99_999).toArray();
            cents[19] = cents[3] + cents[7] + (row == 4_321 ? 500 : 0);
            return run("r" + row, IntStream.range(0, cents.length)
                    .mapToObj(at -> "'c" + at + "': " + BigDecimal.valueOf(cents[at], 2))
                    .collect(Collectors.joining(", ", "{", "}")));
        }).toList();

        assertLinesMatch(List.of("c[37] \\+ c[37] = c19"), add(runs, TableRules.NONE).applied().found());
        assertLinesMatch(List.of("r4321 to check: c19: .*"), marks(runs));
    }
}
