package io.claudeflow.swarm.e2e;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** docs/reference/extract.md. */
abstract class ExtractScenarios {
    private final ScriptedProvider provider;
    /** Its function {@code extract} has a prompt of its own, so that no test reuses the answers of another. */
    private final Terminal terminal;

    ExtractScenarios(ClientsSwarm clients) {
        var folder = "extract-" + UUID.randomUUID();
        provider = clients.provider;
        terminal = clients.terminal.in(folder).with("""
                export LC_ALL=C.UTF-8
                extract() { swarm extract --wait-timeout 5m --fields 'amount:number, payer' --prompt %s "$@"; }
                invoice() { echo "Invoice of $1 € for Zoë."; }
                """.formatted(folder));
    }

    @Test
    void aSecondRunPaysOnlyForNewDocumentsAndLeavesOutTheFirstTable() {
        terminal.ok(
                "mkdir in; echo '*' >.gitignore; invoice 11 >in/a.txt; install -m 600 /dev/null in/t.xlsx; ln -s in/t.xlsx; extract in --output t.xlsx")
                .says("1 document", "No row is to check");
        assertEquals("600", terminal.value("test -L t.xlsx; stat -c %a in/t.xlsx"), "the link and the mode stay");

        terminal.ok("invoice 12 >b.txt; python -m zipfile -c in/more.zip b.txt; extract \"$PWD/in\" >out.csv")
                .says("earlier runs get no row: in/t.xlsx", "1 reused, 1 run");
        // The model answers with the payer first.
        assertEquals(List.of("item,phase,amount,payer,error", "in/a.txt,Completed,11,Zoë,",
                "in/more.zip/b.txt,Completed,12,Zoë,"), terminal.stdout("cat out.csv").lines());
        assertEquals(2, provider.served.size(), "each document is paid for once");
    }

    @Test
    void aDuplicateIsPaidForOnceAndIsToCheck() {
        terminal.ok(
                "mkdir in; invoice 11 >in/b.txt; cp in/b.txt 'in/b (1).txt'; invoice 12 >in/c.txt; extract in >out.csv 2>err; cat err")
                .says("cost nothing: in/b (1).txt (as in/b.txt)", "1 of 3 rows is to check")
                .doesNotSay("To redo one");
        assertEquals(List.of("item,phase,amount,payer,error,warning",
                "in/b (1).txt,Completed,11,Zoë,,to check: the file has the same content as in/b.txt",
                "in/b.txt,Completed,11,Zoë,,",
                "in/c.txt,Completed,12,Zoë,,"), terminal.stdout("cat out.csv").lines());
        assertEquals(2, provider.served.size());

        terminal.ok("swarm task retry $(sed -n 's/^task: //p' err) --item 'in/b (1).txt' --output again.csv")
                .says("The table with 3 rows");
        terminal.ok("mv in/c.txt in/renamed.txt; cp in/b.txt in/a; extract in").says("2 reused, 0 run");
        assertEquals(3, provider.served.size(), "only the retry is paid for");
    }

    @Tag("thorough")
    @Test
    void aWorkbookKeepsAValueUntilARetryAndTheRowOfLastMonthsFile() throws IOException {
        var workbook = new WorkbookEditor(Path.of(terminal.value("pwd"), "t.xlsx"));
        provider.model = _ -> "SAY {\"amount\": 238, \"payer\": \"Zoë\"}";
        terminal.ok("mkdir in; invoice '238 or 200' >in/a.txt; extract in -o t.xlsx");

        // No answer is kept for other fields.
        provider.model = _ -> "SAY {\"amount\": 200, \"payer\": \"Zoë\", \"note\": null}";
        var again = "swarm extract in --fields 'amount:number, payer, note' --prompt \"$PWD\" -o t.xlsx";
        terminal.ok(again + " 2>err; cat err").says("cells keep their values").doesNotSay("No row is to check");
        assertEquals("238", workbook.cell(1, "amount"));
        terminal.ok("swarm task retry $(sed -n 's/^task: //p' err) --item in/a.txt --output t.xlsx")
                .says("their notes have the earlier ones: C2");

        provider.model = _ -> "SAY {\"amount\": 77, \"payer\": \"Zoë\", \"note\": null}";
        terminal.ok("invoice 77 >in/a.txt; " + again).says("other files with the same names");
        assertEquals(List.of("200", "77"), List.of(workbook.cell(1, "amount"), workbook.cell(2, "amount")));
    }

    @Tag("thorough")
    @Test
    void aWorkbookKeepsWhatAPersonHasDoneInLibreOffice() {
        assumeTrue(
                terminal.value(
                        "command -v soffice >/dev/null && /usr/bin/python3 -c 'import uno' && echo yes || echo no")
                        .equals("yes"),
                "LibreOffice and python3-uno are installed");
        var calc = "/usr/bin/python3 \"$repository\"/qa/e2e/src/test/python/spreadsheet.py ";
        terminal.ok(
                "mkdir in; invoice 741 >in/a.txt; invoice 722 >in/b.txt; invoice 733 >in/c.txt; invoice 724 >in/d.txt; extract in -o t.xlsx");
        terminal.ok(calc + "edit t.xlsx");

        terminal.ok("invoice 715 >in/e.txt; invoice 716 >in/f.txt; extract in -o t.xlsx")
                .says("2 corrected values and 1 confirmed row", "which was updated", "4 reused, 2 run")
                .doesNotSay("swarm-copy");

        assertEquals(
                List.of("Answers: item,phase,amount,gross,payer,error,confirmed",
                        "Answers: in/a.txt,Completed,99,198,Zoë",
                        "Answers: in/b.txt,Completed,722,1444,Zoe Ltd", "Answers: in/d.txt,Completed,724,1448,Zoë",
                        "Answers: in/c.txt,Completed,733,1466,Zoë,,x", "Answers: in/e.txt,Completed,715,1430,Zoë",
                        "Answers: in/f.txt,Completed,716,1432,Zoë", "Answers: Sum,,3709", "Summary: Gross,7418",
                        "chart: 99,722,724,733,715,716"),
                terminal.stdout(calc + "show t.xlsx | grep -v ': $'").lines());
        terminal.ok("extract in").says("in/a.txt,Completed,99,Zoë", "in/b.txt,Completed,722,Zoe Ltd");
    }

    @Tag("thorough")
    @Test
    void aScriptGetsAllRowsOfALongTableWithoutAQuestion() {
        terminal.ok("{ echo id,text; for n in $(seq 101); do echo \"$n,$(invoice $n)\"; done; } >t.csv");
        terminal.ok("extract t.csv --each --dry-run").says("1 document", "SwarmTask");
        terminal.ok("extract t.csv >out.csv").says("each row of t.csv", "0 reused, 101 run");

        assertEquals("101,Invoice of 101 € for Zoë.,101,Zoë,,", terminal.value("tail -n 1 out.csv"));
        assertEquals(101, provider.served.size(), "a dry run calls no model");
    }

    @Tag("thorough")
    @Test
    void aListGivesRowsAndADamagedDocumentFailsAlone() {
        provider.model = _ -> "SAY {\"due\": null, \"state\": \"open\", \"lines\": [{\"amount\": 1068}, {\"amount\": 14.04}]}";

        terminal.exitsWith(1, """
                echo %PDF-1.7 >cut.pdf
                swarm extract "$repository"/examples/invoices/birkenfeld-hosting.pdf cut.pdf --wait-timeout 5m \\
                  --fields 'due:date, state:paid|open, lines[](amount:number)' --output t.jsonl
                """).says("1 of 3 rows is to check");
        assertEquals(List.of("[\"Completed\",1068]", "[\"Completed\",14.04]", "[\"Failed\",null]"),
                terminal.stdout("jq -c '[.phase, .[\"lines.amount\"]]' t.jsonl").lines());
    }

    @Test
    void whateverWasNotReadHasARowThatIsFailedOrToCheckAlsoWithKeptAnswers() {
        provider.model = _ -> "SAY {\"amount\": null, \"payer\": \"Marlow\"}";
        terminal.ok("""
                mkdir in; echo Marlow >in/plain.txt; touch in/download.pdf
                printf '%s\\n' 'Subject: Marlow' 'Content-Type: multipart/mixed; boundary=b' '' --b '' Hello --b \\
                  'Content-Type: application/pdf; name=bill.pdf' '' %PDF-1.7 --b-- >in/mail.eml
                """);

        for (var options : List.of("", "", "--no-sources")) {
            terminal.exitsWith(1, "extract in -o t.csv " + options).says("1 of 3 rows is to check: in/mail.eml");
            terminal.ok("cat t.csv")
                    .says("in/download.pdf is empty", "to check: the model did not get 1 of the files inside it");
        }
        assertEquals(2, provider.served.size());
    }

    @Test
    void aDateWithTwoReadingsIsToCheckUntilAPersonSettlesTheOrder() {
        provider.model = _ -> "SAY {\"due\": \"2026-10-06\"}";
        var extract = "swarm extract in --wait-timeout 5m --fields due:date --prompt \"$PWD\" --report r.json";
        terminal.ok("mkdir in; for n in a b; do echo \"$n is due on 06/10/2026\" >in/$n.txt; done; " + extract)
                .says("2 of 2 rows are to check");

        terminal.ok("swarm task correct $(jq -r .task r.json) --item in/a.txt due=2026-10-06; " + extract)
                .says("No row is to check");
    }

    @Test
    void splitGivesEachRecordARowAndALineThatIsNoRecordMarksNoLaterRun() {
        provider.model = turn -> turn.prompt().contains("[#1]")
                ? "SAY {\"records\": [{\"amount\": 33.75, \"payer\": \"Marlow\"}], \"marksWithoutElement\": [2]}"
                : "SAY {\"records\": [{\"amount\": 11.25, \"payer\": \"Kestrel\"}, {\"amount\": 22.5, \"payer\": \"Orbital\"}]}";
        terminal.ok("printf '%-12s%s\\n' Kestrel 11.25 Orbital 22.50 Marlow 33.75 Voided 44.15 >stack.txt");

        terminal.ok("extract stack.txt --split >first.csv").says("No row is to check");
        terminal.ok("extract stack.txt --split >second.csv").says("1 reused", "No row is to check");

        assertEquals(List.of("record,amount,payer", "1,11.25,Kestrel", "2,22.5,Orbital", "3,33.75,Marlow"),
                terminal.stdout("cut -d, -f3-5 second.csv").lines());
        assertEquals(2, provider.served.size());
    }

    @Test
    void aTableOfSeveralPartsHasOneBudgetAndItsCommandsCoverAllParts() {
        terminal.ok("mkdir in; for n in 1 2 3 4 5 6; do invoice $n >in/$n.txt; done; cp in/1.txt in/7.txt");
        terminal.exitsWith(1, "extract in --items-per-task 2 --tokens 100 -o t.csv --report r.json")
                .says("The table with 7 rows", "the budget of the table is spent");
        assertEquals("BudgetSpent", terminal.value("jq -r .reason r.json"));
        terminal.ok("grep in/6.txt t.csv").says("it has not run");
        terminal.ok("cat t.csv").says("--tokens N TASK").doesNotSay("the task's budget");

        terminal.ok("swarm task retry $(jq -r .task r.json) --tokens 900000 --output t.csv")
                .says("is complete", "Calls: 6.");
        terminal.ok("swarm task correct $(jq -r .task r.json) --item in/6.txt amount=60");
        terminal.ok("swarm task retry $(jq -r .task r.json) --item in/5.txt --output t.csv");
        assertEquals("amount 1 2 3 4 5 60 1", terminal.value("cut -d, -f3 t.csv | xargs"));
        assertEquals(7, provider.served.size(), "each content is paid for once, and one is redone");
    }

    @Tag("thorough")
    @Test
    void aFaultOfTheProviderStopsATableOfSeveralParts() {
        terminal.ok("{ echo text; for n in $(seq 20); do invoice $n; done; } >t.csv");
        Map.of("FAIL 401 Incorrect API key", "KeyRefused", "FAIL 404 There is no such model", "SameFailure")
                .forEach((fault, reason) -> {
                    provider.model = _ -> fault;
                    terminal.exitsWith(1, "extract t.csv --items-per-task 5 --report r.json >out.csv");
                    assertEquals(reason + " 20", terminal.value("jq -r '.reason, (.rows | length)' r.json | xargs"));
                    terminal.ok("tail -n 1 out.csv").says("it has not run");
                });
    }

    @Tag("thorough")
    @Test
    void aProviderThatIsDownStopsATableAndTheSameCommandGoesOnLater() {
        terminal.ok("{ echo text; for n in $(seq 20); do invoice $n; done; } >t.csv");
        var working = provider.model;
        provider.model = _ -> "FAIL 502 no backend";
        terminal.exitsWith(1, "extract t.csv >out.csv").says("fails all calls, with the status 502: no backend");

        provider.model = working;
        Awaitility.await()
                .atMost(Duration.ofMinutes(1))
                .untilAsserted(() -> terminal.ok("extract t.csv >out.csv").says("is complete"));
    }

    /** A command whose time is over leaves its table as a killed one does: some parts run, and the others have no task. */
    @Tag("thorough")
    @Test
    void anAbandonedTableGoesOnWithTheSameCommandOrWithWaitUnlessItIsCancelled() {
        terminal.ok(
                """
                        for table in same waited cancelled; do
                          { echo text,table; for n in $(seq 6); do echo "$(invoice $n),$table"; done; } >$table.csv
                          swarm extract $table.csv --fields amount:number,payer --prompt "$PWD" --items-per-task 2 --wait-timeout 1ms 2>$table.log || true
                          sed -n 's/^task: //p' $table.log >$table.task
                        done
                        swarm task cancel $(<cancelled.task)
                        """);

        terminal.ok(
                "swarm extract same.csv --fields amount:number,payer --prompt \"$PWD\" --items-per-task 2 -o same.jsonl")
                .says("goes on from an earlier command", "The table with 6 rows", "Calls: 6.");
        terminal.ok("task=$(<waited.task); out=$PWD/waited.jsonl; cd /; swarm task wait $task --output $out")
                .says("The table with 6 rows", "Calls: 6.");
        terminal.exitsWith(1, "swarm task wait $(<cancelled.task)")
                .says("it has not run, because the job was cancelled");
        terminal.ok("swarm task retry $(<cancelled.task) --output cancelled.jsonl").says("is complete");
        assertEquals("63", terminal.value("jq -s 'map(.amount) | add' same.jsonl waited.jsonl cancelled.jsonl"));
    }

    @Test
    void aTableIsWholeAlthoughItsAnswersAreTooLongForTheStatus() {
        provider.model = _ -> "SAY {\"note\": \"" + "x".repeat(4_000) + "\"}";

        terminal.ok("{ echo id; seq 20; } >rows.csv; swarm extract rows.csv --fields note --output notes.csv")
                .says("The table with 20 rows")
                .doesNotSay("is cut");

        assertEquals("20", terminal.value("grep -c 'x\\{4000\\}' notes.csv"));
    }
}
