package io.claudeflow.swarm.e2e;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.Locale;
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

    @Test
    void pythonTakesAnyItemWithinOneBudget() {
        assertTrue(calls("python $repository/qa/e2e/src/test/python/python_items.py", "the items work") < 1_100);
    }

    @Test
    void aWrongKeyStopsTheItemsEarly() {
        var usual = provider.model;
        provider.model = _ -> "FAIL 401 Incorrect API key provided";
        try {
            assertTrue(calls("submit $(seq -f --item=%g 300) --prompt Go.", "300 of 300 items", "check the key") < 200);
        } finally {
            provider.model = usual;
        }
    }
}
