package io.claudeflow.swarm.e2e;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import java.util.UUID;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** docs/reference/tables.md: line items, the cells of a user's workbook, and the rows to check. */
abstract class TableScenarios {
    private final ScriptedProvider provider;
    private final Terminal terminal;

    TableScenarios(ClientsSwarm clients) {
        provider = clients.provider;
        terminal = clients.terminal.in("tables-" + UUID.randomUUID());
    }

    @Test
    void anInventedLineItemIsMarkedAndCanBeRedone() {
        terminal.ok(
                "mkdir -p examples/invoices; cp \"$repository\"/examples/invoices/birkenfeld-hosting.pdf examples/invoices");
        var answer = "SAY {\"amount\": 1438, \"due\": \"2026-10-05\", \"lines\": [{\"amount\": 1068}, {\"amount\": %s}]}";
        var redo = "swarm task retry lines --item examples/invoices/birkenfeld-hosting.pdf";
        provider.model = _ -> answer.formatted("14.04");
        terminal.ok(ShellBlock.of("docs/reference/tables.md").getFirst().text())
                .says("The table with 2 rows", "1 of 2 rows is to check", redo.replace("--item", "-n clients --item"),
                        "The table with 1 row ");
        terminal.ok("swarm task wait lines --output t.jsonl");
        assertEquals(List.of("[1068,\"found\",1]", "[14.04,\"toCheck\",1]"),
                terminal.stdout(
                        "jq -c '[.[\"lines.amount\"], .sources.status, .sources.values[\"/due\"].page]' t.jsonl")
                        .lines());

        provider.model = _ -> answer.formatted("140.4");
        terminal.ok(redo + " --output t.csv").says("No row is to check");
        assertEquals(2, provider.served.size(), "only the task and its retry call the model");
    }

    @Tag("thorough")
    @Test
    void theCellsOfAWorkbookKeepTheirTypesAndItsScriptGetsTexts() {
        terminal.ok(
                "echo '{\"net\": 1234.56, \"paid\": true}' >in.jsonl; swarm task submit --rows in.jsonl --output in.xlsx - <<<true");
        terminal.ok(
                "swarm task submit --name typed --rows in.xlsx --explode got --output out.jsonl - <<<\"jq '{got: [.net, .paid]}'\"");
        assertEquals(List.of("[1234.56,true,\"1234.56\"]", "[1234.56,true,\"TRUE\"]"),
                terminal.stdout("jq -c '[.net, .paid, .got]' out.jsonl").lines());
        terminal.ok("swarm task submit --from typed --output copy.jsonl; cmp out.jsonl copy.jsonl");
    }
}
