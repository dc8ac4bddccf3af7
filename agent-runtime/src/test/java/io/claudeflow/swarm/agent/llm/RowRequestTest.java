package io.claudeflow.swarm.agent.llm;

import static io.claudeflow.swarm.agent.llm.Bookkeeper.ACCOUNTS;
import static io.claudeflow.swarm.agent.llm.Bookkeeper.LINES;
import static io.claudeflow.swarm.agent.llm.Bookkeeper.STATEMENT;
import static io.claudeflow.swarm.agent.llm.Bookkeeper.line;
import static io.claudeflow.swarm.agent.llm.Bookkeeper.lines;
import static io.claudeflow.swarm.agent.llm.Bookkeeper.statement;
import static io.claudeflow.swarm.agent.llm.ListReaderTest.assertWhole;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.claudeflow.swarm.documents.Passage;
import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class RowRequestTest {
    private static Bookkeeper lazy(String schema, String document) {
        var step = new Bookkeeper(schema, document);
        step.stopsAfter = 50;
        return step;
    }

    @ParameterizedTest
    @ValueSource(ints = {300, 3_000})
    void aModelThatAlwaysStopsAfterFiftyLinesGivesAllRows(int count) throws IOException {
        var step = lazy(STATEMENT, statement("DE-7", lines(0, count)));
        assertWhole(step);
        assertEquals(count / 50, step.requests.size());
    }

    @Test
    void anAnswerThatIsAnArrayGetsItsRowsAlsoIfTheyAreEqual() throws IOException {
        assertWhole(lazy(LINES, statement("DE-7", lines(0, 60) + line(59).repeat(3) + line(2) + lines(60, 70))));
    }

    @Test
    void rowsAreAddedAtTheirPlaces() throws IOException {
        var step = new Bookkeeper(STATEMENT, statement("DE-7", lines(0, 30)));
        step.quirk = answer -> {
            if (step.requests.size() == 1) {
                List.of(29, 17, 16, 5, 0).forEach(at -> ((ArrayNode) answer.path("lines")).remove(at));
            }
            return answer;
        };
        assertWhole(step);
        assertEquals(2, step.requests.size());
    }

    @Test
    void theRowsOfAMissingGroupGetThatGroup() throws IOException {
        var step = new Bookkeeper(ACCOUNTS, ListReaderTest.accounts(5, 35));
        step.quirk = answer -> {
            if (step.requests.size() == 1) {
                var accounts = (ArrayNode) answer.path("accounts");
                List.of(4, 3, 1).forEach(accounts::remove);
                ((ArrayNode) accounts.at("/1/lines")).remove(34);
            }
            return answer;
        };
        step.maxTokens = 10_000;
        assertWhole(step);
    }

    @Test
    void aLineThatTheModelCallsNoElementLeavesNoDoubt() throws IOException {
        var step = new Bookkeeper(STATEMENT,
                statement("DE-7", lines(0, 9) + line(9).replace("Payment ", "Discount") + lines(10, 20)));
        assertWhole(step);
        assertEquals(2, step.requests.size());
    }

    @Test
    void aModelThatGivesNothingIsAskedOnceAndLeavesADoubt() throws IOException {
        var step = lazy(STATEMENT, statement("DE-7", lines(0, 300)));
        step.quirk = answer -> step.requests.size() == 1
                ? answer
                : World.json("{'account':null,'lines':[],'total':null}");
        assertTrue(step.run().doubts().getFirst().startsWith("lines may lack 250 rows"));
        assertEquals(2, step.requests.size());
    }

    @Test
    void aSpentBudgetLeavesThePaidRowsAndADoubt() throws IOException {
        var step = lazy(STATEMENT, statement("DE-7", lines(0, 300)));
        step.budgetInCalls = 2;
        var completed = step.run();
        assertEquals(100, World.json(completed.answer()).path("lines").size());
        assertTrue(completed.doubts().getFirst().startsWith("lines may lack 200 rows"));
        assertEquals(List.of("the request for missing rows has failed: the budget is spent"), step.warnings);
    }

    @Test
    void aCrashRepeatsNoRequest() throws IOException {
        var step = lazy(STATEMENT, statement("DE-7", lines(0, 300)));
        step.crashAtCall = 3;
        assertThrows(IllegalStateException.class, step::run);
        assertWhole(step);
        assertEquals(6, step.requests.size());
    }

    @ParameterizedTest
    @ValueSource(strings = {STATEMENT, LINES})
    void anEmptyListGetsTheRowsOfTheDocument(String schema) throws IOException {
        var step = new Bookkeeper(schema, statement("DE-7", lines(0, 30)));
        step.quirk = answer -> {
            if (step.requests.size() == 1) {
                ((ArrayNode) (answer.isArray() ? answer : answer.findPath("lines"))).removeAll();
            }
            return answer;
        };
        assertWhole(step);
        assertTrue(step.requests.getLast().contains("Date        Text"), "the request has the table's header");
    }

    @Test
    void anEmptyListIsSuspectedBesideAShortListButNotBesideThatOfTheTable() {
        var schema = new ListSchema(World.json("{'properties':{'fees':" + LINES + ",'lines':" + LINES + "}}"));
        var text = "Fee 0.75\n\n" + lines(0, 9);
        var passages = List.of(new Passage("", 0, text, false));
        var rows = new Bookkeeper(LINES, text).right();

        assertEquals(List.of(), RowRequest.doubts(World.json("{'fees':[],'lines':" + rows + "}"), schema, passages));
        assertTrue(RowRequest.doubts(World.json("{'fees':[{'text':'Fee','amount':0.75}],'lines':[]}"), schema, passages)
                .getFirst()
                .startsWith("lines may lack 9 rows"));
    }

    @Test
    void onlyTheRowsOfRecognisedPagesAreDoubtedAsThoseOfScans() {
        var schema = new ListSchema(World.json(LINES));
        var answer = new Bookkeeper(LINES, lines(0, 5)).right();
        var scan = List.of(Passage.ofRecognized("", 1, lines(0, 7)));
        var text = List.of(new Passage("", 1, lines(0, 7), false), Passage.ofRecognized("", 2, "Thank you"));

        assertTrue(RowRequest.doubtsInScans(answer, schema, scan).getFirst().contains("may lack 2 rows"));
        assertEquals(List.of(), RowRequest.doubtsInScans(answer, schema, text));
    }

    @Test
    void anEmptyListCostsOneCallIfTheTableIsNotAskedFor() throws IOException {
        var step = new Bookkeeper(STATEMENT, statement("DE-7", lines(0, 300).replace("Payment ", "Discount")));
        assertWhole(step);
        assertEquals(2, step.requests.size());
    }

    @Test
    void aReplyNeedsNoFieldsBesideItsElements() throws IOException {
        var step = lazy(STATEMENT, statement("DE-7", lines(0, 70)));
        step.quirk = answer -> step.requests.size() == 1 ? answer : ((ObjectNode) answer).retain("lines");
        assertWhole(step);
        assertEquals(2, step.requests.size());
    }
}
