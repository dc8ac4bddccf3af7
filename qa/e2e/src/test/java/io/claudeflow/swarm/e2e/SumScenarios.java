package io.claudeflow.swarm.e2e;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** docs/reference/sums.md. */
abstract class SumScenarios {
    private static final String FUNCTIONS = """
            # bill FILE NET TAX TOTAL [FREIGHT]
            bill() { mkdir -p $(dirname $1); printf 'Bill %s\\nNet  %s\\nTax  %s\\nFreight  %s\\nTotal  %s\\n' $1 $2 $3 ${5:-0.00} $4 > $1; }
            extract() { swarm extract --fields 'net:number, tax:number, total:number' --wait-timeout 5m --report report.json "$@"; }
            last() { jq -r .task report.json; }
            """;
    private static final Pattern BILL = Pattern
            .compile("Bill (\\S+)\\s+Net +(\\S+)\\s+Tax +(\\S+)\\s+.*\\s+Total +([0-9.]+)");
    private static final String RULE = "net + tax = total";

    private final ScriptedProvider provider;
    private final Terminal terminal;

    SumScenarios(FilesSwarm files) {
        provider = files.provider;
        terminal = files.terminal.with(FUNCTIONS);
    }

    /** The model takes the net amount for the total in each bill with "wrong" in its name. */
    private void answerBills() {
        provider.model = turn -> {
            var bill = BILL.matcher(turn.prompt()).results().findFirst().orElseThrow();
            return "SAY {\"net\": %s, \"tax\": %s, \"total\": %s}".formatted(bill.group(2), bill.group(3),
                    bill.group(bill.group(1).contains("wrong") ? 2 : 4));
        };
    }

    @Tag("thorough")
    @Test
    void aTableOfSeveralPartsShowsItsRuleAndItsWorkbookKeepsIt() {
        answerBills();
        terminal.ok(
                """
                        bill may/a.txt 252.10 47.90 300.00; bill may/b.txt 535.05 101.66 643.61 6.90; bill may/wrong.txt 46.68 9.34 56.02
                        extract may --items-per-task 2 --output book.xlsx
                        """)
                .says("a rule that the table shows: " + RULE, "1 of 3 rows is to check: may/wrong.txt");
        assertEquals(List.of(RULE), terminal.stdout("jq -r '.rules.found[]' report.json").lines());
        terminal.ok("swarm task items $(last) -o csv").says("the rule " + RULE + " gives 56.02, but total is 46.68");

        terminal.ok("bill june/wrong.txt 24.99 5.00 29.99; extract june").says("No sum was checked");
        terminal.ok("extract june --output book.xlsx").says("1 of 1 row is to check");
        terminal.ok("extract june --output book.xlsx --drop-rule 'total = tax + net'")
                .says("No sum was checked, because you have dropped total = tax + net", "No row is to check");
        terminal.ok("extract may june --output book.xlsx").says("No row is to check").doesNotSay("Checked by");
    }

    @Tag("thorough")
    @Test
    void aStatedRuleChecksKeptAnswersAndNeverReachesTheModel() {
        answerBills();
        terminal.ok("bill july/wrong.txt 81.90 16.38 98.28");
        terminal.exitsWith(2, "extract july --rule 'net + vat = total'").says("there is no field vat");
        terminal.ok("extract july --rule 'net+tax=total'")
                .says("Checked by your rule: " + RULE, "1 of 1 row is to check");
        terminal.ok("extract july --rule 'net * 1.2 = total'")
                .says("gives 98.28, but total is 81.90", "No model was called");
        terminal.ok("swarm task items $(last)").says("Checked by your rule: net * 1.2 = total", "(warning)");
        terminal.ok("swarm task correct $(last) --item july/wrong.txt total=89.28; swarm task items $(last) -o csv")
                .says("gives 98.28, but total is 89.28");
        terminal.ok("swarm task correct $(last) --item july/wrong.txt --confirm; swarm task items $(last) -o csv")
                .says("No row is to check");
        terminal.ok("swarm task correct $(last) --item july/wrong.txt --undo; swarm task items $(last) -o csv")
                .says("gives 98.28, but total is 81.90");
        provider.served.forEach(turn -> assertFalse(turn.request().toString().contains("= total"), turn::prompt));
    }
}
