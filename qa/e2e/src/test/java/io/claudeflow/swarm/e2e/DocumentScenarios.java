package io.claudeflow.swarm.e2e;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.Locale;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Function;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** docs/documents.md, with the command and with Python. */
abstract class DocumentScenarios extends ClientScenarios {
    private static final String FUNCTIONS = """
            cd "$(mktemp -d -p .)"; exec 2>&1; export LC_ALL=C.UTF-8
            submit() { swarm task submit --wait --wait-timeout 5m --retries 0 "$@" || true; }
            """;

    DocumentScenarios(ScriptedProvider provider) {
        super(provider);
    }

    int rows() {
        return 100;
    }

    /** Returns how many calls the provider has got meanwhile. */
    private int calls(String script, String... parts) {
        int before = provider.served.size();
        prints(FUNCTIONS + script, parts);
        return provider.served.size() - before;
    }

    @Test
    void noRowIsPaidForTwiceAcrossARestart() {
        assertEquals(2 * (rows() + 10),
                calls("""
                        table() { echo 'id;text'; for n in $(seq $1); do echo "00$n;Invoice of $n € for Zoë."; done; }
                        by_command() { table $1 >t.csv; submit --rows t.csv --reuse command --prompt Who? "${@:2}" >out.csv; sed -n '1p;$p' out.csv; }
                        by_python() { table $1 | python -c '
                        import sys, pandas, swarm_client
                        answers = swarm_client.Swarm().map(pandas.read_csv(sys.stdin, sep=";"), prompt="Who?", answer={"type": "object"}, reuse="python", name="rows")
                        assert [one["amount"] for one in answers] == list(range(1, len(answers) + 1))
                        print(answers.reused, "of", len(answers))'; }
                        by_command %1$d --sample 5; by_python 5; by_command %1$d; by_python %1$d
                        k delete pods --all >/dev/null
                        until swarm memory list swarm.reuse >/dev/null 2>&1; do sleep 1; done
                        by_command %2$d; by_python %2$d
                        """
                        .formatted(rows(), rows() + 10),
                        String.format(Locale.ROOT, "about %,d input", rows() * ScriptedProvider.INPUT),
                        "id,text,payer,amount,error,warning", "0 of 5", "5 reused", "5 of " + rows(),
                        rows() + " reused, 10 run",
                        "00%1$d,Invoice of %1$d € for Zoë.,Zoë,%1$d,,".formatted(rows() + 10),
                        rows() + " of " + (rows() + 10)));
    }

    @Tag("thorough")
    @Test
    void whatHasChangedRunsAgainAndACopyMatchesItsPatternAgain() {
        assertEquals(0,
                calls("""
                        echo a >a.txt; echo b >b.txt; touch ._a.txt C.TXT rules
                        submit --name listed --input . --each '*.txt' --reuse files - <<<'grep . "$ITEM" && ls | xargs'
                        rm b.txt; echo d >d.txt; submit --from listed --input .
                        echo x >a.txt; submit --from listed --input .
                        echo x >rules; submit --from listed --input .
                        submit --from listed --param depth=2
                        submit --item a --reuse files --artifact out - <<<true
                        submit - <<<'curl -sS -X PUT -d x -H "Authorization: Bearer $(cat $SWARM_TOKEN_FILE)" $SWARM_MEMORY_URL/v1/memory/swarm.reuse/files/a'
                        """,
                        "leaves out C.TXT", "no items: ._a.txt", "C.TXT a.txt rules", "0 reused, 2 run",
                        "C.TXT d.txt rules", "1 reused, 1 run", "1 reused, 1 run", "0 reused, 2 run", "0 reused, 2 run",
                        "is invalid", "neither artifacts", "403"));
    }

    @Test
    void anItemSeesAllInputsButNoChangesOfAnother() {
        assertEquals(0, calls("""
                mkdir docs; for n in $(seq 20); do echo $n >docs/$n; done
                submit --name vandals --input docs --each 'docs/*' --parallelism 2 - >/dev/null <<'END'
                echo $(find . | wc -l) $(cat docs/* | cksum) $(stat -c %a docs docs/3)
                rm docs/1; echo x >docs/2; chmod 700 docs docs/3; mkdir -p node_modules/a empty; touch node_modules/a/b
                END
                swarm task items vandals -o csv | cut -d, -f2- | uniq -c
                submit --item "$(seq 999)" --item short - <<<'wc -l <<<"$ITEM"'
                """, "20 Completed,22 ", "999"));
    }

    @Tag("thorough")
    @Test
    void pythonTakesAnyItemWithinOneBudget() {
        assertTrue(calls("python $repository/qa/e2e/src/test/python/python_items.py", "the items work") < 1_100);
    }

    /** Answers with all words that begin with FACT, refuses a prompt of more than 20,000 characters, and fails for the word BROKEN. */
    private static String repeatFacts(ScriptedProvider.Turn turn) {
        if (turn.prompt().length() > 20_000) {
            return "FAIL 400 prompt is too long: %d tokens > 20000 maximum".formatted(turn.prompt().length());
        }
        return turn.prompt().contains("BROKEN") && !turn.prompt().contains("<item ")
                ? "FAIL 400 invalid_prompt"
                : "SAY Facts: " + Pattern.compile("FACT\\w+")
                        .matcher(turn.prompt())
                        .results()
                        .map(MatchResult::group)
                        .distinct()
                        .collect(Collectors.joining(" "));
    }

    private int callsWith(Function<ScriptedProvider.Turn, String> model, String script, String... parts) {
        var usual = provider.model;
        provider.model = model;
        try {
            return calls(script, parts);
        } finally {
            provider.model = usual;
        }
    }

    @Test
    void aWorkbookIsWrittenReadAsRowsAndAsADocumentAndAllAnswersAreCombined() {
        assertEquals(3 + 2 + 4 + 1,
                callsWith(DocumentScenarios::repeatFacts,
                        """
                                mkdir files; printf 'id;text\\n007;FACTa\\n008;BROKEN\\n009;FACTb\\n' >t.csv
                                submit --name table --rows t.csv --prompt Go. --output files/t.xlsx
                                swarm task wait table --output again.jsonl >/dev/null 2>&1 || echo "written again: $(wc -l <again.jsonl)"
                                submit --rows files/t.xlsx - <<<'jq -r .id'
                                printf 'Subject: Hi\\nContent-Transfer-Encoding: base64\\n\\n%s\\n' "$(echo FACTmail | base64)" >files/m.eml
                                head -c 999 files/t.xlsx >files/cut.xlsx; sed -i /BROKEN/d t.csv; echo '<p>FACT<b>page</b>' >files/p.html
                                swarm task submit --rows t.csv --prompt Go. --output files/t.xlsx >/dev/null 2>&1
                                sleep 1 | submit --name folder --input files --each 'files/*' --prompt Go. --combine 'All?' --output out.csv; cat out.csv
                                python -c '
                                import swarm_client
                                print(swarm_client.Swarm().map(["FACTp \\ud83d"], script="cat", combine="All?").combined)'
                                """,
                        "1 of 3 rows failed (2)", "swarm task retry table --output", "written again: 3",
                        "009,FACTb,Facts: FACTb,,,009", "standard input is not sent",
                        "Facts: FACTmail FACTpage FACTa FACTb", "1 of 4 files failed (files/cut.xlsx)",
                        "files/cut.xlsx is damaged", "files/p.html,Completed,Facts: FACTpage", "lone surrogate",
                        "Facts: FACTp"));
    }

    @Test
    void aLongDocumentIsReadWholeAndNeitherARetryNorALostAgentRepeatsAPart() {
        var parts = new CopyOnWriteArrayList<String>();
        callsWith(turn -> {
            var label = Pattern.compile("the text from \\d+ % to \\d+ %(?=\\. Do not)").matcher(turn.prompt());
            if (label.find() && turn.prompt().length() <= 20_000 && parts.add(label.group()) && parts.size() == 5) {
                prints("k delete pods -l component=agent --now --wait=false", "deleted");
            }
            return repeatFacts(turn);
        }, """
                { echo FACTfirst; seq 10000; echo FACTmiddle; seq 10000; echo FACTlast; } >long.txt
                swarm task submit --wait --name long --input long.txt --each long.txt --prompt Go. --tokens 300 || true
                swarm task retry long --tokens 99999 --wait
                submit --input long.txt --each long.txt --prompt Go. --cut
                """,
                "budget of 300 tokens", "Facts: FACTfirst FACTmiddle FACTlast",
                "file long.txt: it is too long for one request", "Facts: FACTfirst FACTlast", "% of its prompt");
        // The call that is in flight when its agent is lost is the only one that may be repeated.
        assertTrue(parts.size() > 6 && parts.stream().distinct().count() >= parts.size() - 1, parts::toString);
    }

    @Tag("thorough")
    @Test
    void theSameCommandFollowsItsRunningTask() {
        calls("""
                printf 'a\\n1\\n' >t.csv; once() { swarm task submit --rows t.csv --reuse twin --type absent "$@" - <<<true; }
                first=$(once); once; second=$(once --param other=1)
                for task in "$first" "$second"; do task=${task#*/}; swarm task cancel "${task% *}"; done
                """,
                "is doing the same work already", " unchanged", "still runs with the same --reuse");
    }

    @Tag("thorough")
    @Test
    void aWrongKeyStopsTheItemsEarly() {
        // The agents have already had answers when the key becomes wrong.
        prints(FUNCTIONS + "submit $(seq -f --item=%g 30) --prompt Warm.", "is complete");
        var usual = provider.model;
        provider.model = _ -> "FAIL 401 Incorrect API key provided";
        try {
            assertTrue(calls("submit $(seq -f --item=%g 300) --prompt Go.", "300 of 300 items", "check the key") < 200);
        } finally {
            provider.model = usual;
        }
    }
}
