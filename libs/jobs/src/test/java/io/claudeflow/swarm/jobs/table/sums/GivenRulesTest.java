package io.claudeflow.swarm.jobs.table.sums;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import io.claudeflow.swarm.client.kube.KubeObject;
import io.claudeflow.swarm.client.task.Tasks;
import io.claudeflow.swarm.jobs.corrections.Answers;
import io.claudeflow.swarm.jobs.table.answers.AnswerSchema;
import io.claudeflow.swarm.kit.error.SwarmException;
import io.claudeflow.swarm.tables.book.TableRules;
import java.util.HashMap;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class GivenRulesTest {
    private static final JsonNode SCHEMA = Answers
            .read("""
                    {'properties': {'payer': {'type': 'string'}, 'net': {'type': ['number', 'null']}, 'Net (EUR)': {'type': 'number'},
                     'sub-total': {'type': 'number'}, 'sales tax': {'type': 'number'}, 'sum': {'type': 'integer'}, 'total': {'type': 'number'},
                     'fees': {'type': 'array', 'items': {'type': 'number'}},
                     'lines': {'type': 'array', 'items': {'properties': {'price': {'type': 'number'}, 'amount': {'type': 'number'}}}}}}
                    """
                    .replace('\'', '"'));

    private static TableRules stated(String rule, JsonNode schema) {
        return GivenRules.checked(List.of(rule), List.of(), schema);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            net+sales tax=total                     | net + sales tax = total
            Net (EUR) - sub-total = sum             | "Net (EUR)" - "sub-total" = sum
            total = SUM( lines.amount )+sum(fees)   | total = sum(lines.amount) + sum(fees)
            net * (1 + 19 %) = "total"              | net * (1 + 0.19) = total
            net - (total - sum) / 2 = -sum          | net - (total - sum) / 2 = 0 - sum
            previous(lines.amount)+lines.price=net  | previous(lines.amount) + lines.price = net
            """)
    void aRuleIsKeptInItsUsualNotation(String given, String usual) {
        var rules = stated(given, SCHEMA);

        assertEquals(List.of(usual), rules.stated());
        assertEquals(rules, stated(usual, AnswerSchema.ofRecords(SCHEMA)));
        assertEquals(rules, GivenRules.of(GivenRules.annotations(rules)));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            net + vat = total        | there is no field vat; the fields with numbers are net, Net (EUR), sub-total, sales tax, sum, total, fees, lines.price
            net + payer = total      | payer is no number; give it the type number, as in --fields 'payer:number'
            net + total              | '=' is missing at its end
            net + = total            | a field or a number is missing before '= total'
            net == total             | a field or a number is missing before '= total'
            net * 1,19 = total       | '=' is missing before ',19 = total'
            (net = total             | ')' is missing before '= total'
            net = total = sum        | +, -, * or / is missing before '= sum'
            sum(net) = total         | sum(net) needs the fields of a list
            previous(net) = total    | previous(net) needs a field of the rule's innermost list
            fees = lines.price       | it has fields of different lists
            1 + 1 = 2                | it names no field
            """)
    void aWrongRuleIsRefusedWithItsReason(String rule, String reason) {
        var message = String.valueOf(assertThrows(SwarmException.class, () -> stated(rule, SCHEMA)).getMessage());

        assertTrue(message.startsWith("--rule '" + rule + "': " + reason), message);
    }

    @Test
    void aRuleCannotBeBothStatedAndDropped() {
        assertEquals("--rule and --drop-rule both name net + sum = total; give only one of them",
                assertThrows(SwarmException.class,
                        () -> GivenRules.checked(List.of("net + sum = total"), List.of("total = sum + net"), SCHEMA))
                        .getMessage());
    }

    @Test
    void aCommandWithoutARuleTakesItFromTheTaskThatGoesOn() {
        var annotations = new HashMap<>(GivenRules.annotations(stated("net + sum = total", SCHEMA)));

        annotations.putAll(GivenRules.annotations(TableRules.NONE));

        assertEquals(TableRules.NONE, GivenRules.of(annotations));
    }

    @Test
    void aTaskKeepsTheRulesOfItsWorkbookApartFromItsOptions() {
        var rules = new TableRules(List.of("net + sum = total"), List.of("sum(fees) = net"), List.of("net = sum"));
        var task = JsonNodeFactory.instance.objectNode();

        Tasks.addAnnotations(task, GivenRules.annotations(TableRules.NONE));
        assertTrue(task.isEmpty());
        Tasks.addAnnotations(task, GivenRules.annotationsOfWorkbook(rules));

        assertEquals(rules, GivenRules.ofWorkbook(new KubeObject(task)));
        assertEquals(TableRules.NONE, GivenRules.of(new KubeObject(task)));
    }
}
