package io.claudeflow.swarm.e2e;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.claudeflow.swarm.tables.xlsx.Value;
import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** docs/reference/corrections.md. */
abstract class CorrectionScenarios {
    private static final String FUNCTIONS = """
            # join NAME... gives each person a kubeconfig, with only the rights that a job and the token of files-user need.
            join() {
              k apply -f - <<<'---
              {apiVersion: rbac.authorization.k8s.io/v1, kind: Role, metadata: {name: member}, rules: [
                {apiGroups: [""], resources: [pods, services, configmaps, events], verbs: [get, list, watch]},
                {apiGroups: [""], resources: [pods/portforward], verbs: [get, create]},
                {apiGroups: [""], resources: [serviceaccounts/token], resourceNames: [files-user], verbs: [create]},
                {apiGroups: [swarm.claudeflow.io], resources: [swarmclusters, swarmagents], verbs: [get, list, watch]},
                {apiGroups: [swarm.claudeflow.io], resources: [swarmtasks], verbs: [get, list, watch, create, patch]}]}'
              for person; do
                k create serviceaccount $person
                k create rolebinding $person --role member --serviceaccount files:$person
                kubectl config view --raw --minify --flatten > $person.kubeconfig
                kubectl --kubeconfig $person.kubeconfig config set-credentials $person --token "$(k create token $person)"
                kubectl --kubeconfig $person.kubeconfig config set-context --current --user $person
              done
            }
            # as NAME COMMAND... runs a command as that person. A local swarm takes the login for the name.
            as() (export KUBECONFIG=$PWD/$1.kubeconfig JAVA_TOOL_OPTIONS=-Duser.name=$1; "${@:2}")
            extract() { swarm extract in --fields 'payer, amount:number' --wait-timeout 5m --report report.json "$@"; }
            last() { jq -r .task report.json; }
            """;

    private final FilesSwarm files;
    private final ScriptedProvider provider;
    private final Terminal terminal;

    CorrectionScenarios(FilesSwarm files) {
        this.files = files;
        provider = files.provider;
        terminal = files.terminal.with(FUNCTIONS);
    }

    @Test
    void aCorrectionReachesOnlyTheTablesOfItsAuthorAndNoPrompt() {
        provider.model = _ -> "SAY {\"payer\": \"Zoe\", \"amount\": 99}";
        terminal.ok("join ada bob; mkdir in; echo 'Invoice of 12 EUR' > in/a.txt; as ada extract").says("is to check");
        var correct = "swarm task correct $(last) --item in/a.txt payer=Quetzalcoatl amount=12,50";

        terminal.exitsWith(2, "as bob " + correct).says("was submitted by", "ada, and you are", "bob.");
        terminal.ok("as ada " + correct).says("Stored: 2 corrected values");

        terminal.ok("mv in/a.txt in/b.txt; as ada extract --prompt 'Read it again.'")
                .says("in/b.txt,Completed,Quetzalcoatl,12.50,", "No row is to check");
        terminal.ok("as bob extract").says("in/b.txt,Completed,Zoe,99,").doesNotSay("Quetzalcoatl");
        terminal.ok("as ada swarm task items $(last) -o json").says("Zoe").doesNotSay("Quetzalcoatl");
        terminal.ok(
                """
                        echo '{"type": "object"}' > answer.json
                        as ada swarm task submit --wait --input in --each 'in/*' --prompt Who? --answer answer.json --combine Sum. --output t.csv; cat t.csv
                        """)
                .says("the combined answer lacks the corrections", "Quetzalcoatl");
        var key = terminal.value("""
                for key in $(swarm memory list swarm.corrections | awk 'NR > 1 { print $1 }'); do
                  case $(swarm memory get swarm.corrections/$key) in *Quetzalcoatl*) echo $key ;; esac
                done
                """);
        assertTrue(key.endsWith("/0"), key);
        terminal.ok(
                """
                        as ada swarm task submit --wait - <<'END'
                        swarm-agent recall --limit 100 'payer of an invoice' | sed 's/^/recalled: /'
                        echo "recall has ended with ${PIPESTATUS[0]}"
                        for path in '' '?near=payer' '?watch' /KEY; do
                          echo $(curl -sS -m 20 -w ' %{http_code}' -H "Authorization: Bearer $(cat "$SWARM_TOKEN_FILE")" "$SWARM_MEMORY_URL/v1/memory/swarm.corrections$path")
                        done > answers
                        cat answers; echo refused: $(grep -c 'reserved for the corrections of people.* 403$' answers)
                        END
                        """
                        .replace("/KEY", "/" + key))
                .says("recall has ended with 0", "refused: 4")
                .doesNotSay("Quetzalcoatl");

        assertTrue(provider.served.size() >= 4, "the model has read the document again, and combined its answer");
        provider.served.forEach(turn -> assertFalse(turn.request().toString().contains("Quetzalcoatl"), turn::prompt));
    }

    @Tag("thorough")
    @Test
    void correctionsOfListsSurviveARestartAndAnotherAnswerUntilTheyAreRetracted() {
        var job = terminal
                .with("lines() { as eve swarm extract rows.csv --fields 'lines[](part, price:number)' --no-sources"
                        + " --report report.json \"$@\"; }");
        provider.model = _ -> answer("tea", 1, "jam", 2);
        job.ok("join eve; printf 'id\\n7\\n' > rows.csv; lines");
        job.ok("""
                as eve swarm task correct $(last) --from - <<<'{"item": 1, "values": {"lines[1].price": 2.5}}'
                k delete pods -l 'component in (memory, memory-gateway)'
                until swarm memory list swarm.corrections; do sleep 1; done
                """);

        provider.model = _ -> answer("jam", 3, "tea", 1);
        assertEquals(List.of("id,lines.part,lines.price,error,warning", "7,jam,2.5,,", "7,tea,1,,"),
                job.stdout("lines --prompt Again.").lines());
        provider.model = _ -> answer("tea", 1, "ham", 2);
        job.ok("lines --prompt Otherwise.")
                .says("(lines[].price = 2.5) no longer finds its element", "2 of 2 rows are to check");

        job.ok("as eve swarm knowledge corrections").says("row 1", "lines[].price", "2.5");
        job.ok("as eve swarm knowledge retract $(as eve swarm knowledge corrections --json | jq -r .id)")
                .says("is retracted");
        job.ok("lines --prompt Again.").says("7,jam,3,,");
    }

    @Tag("thorough")
    @Test
    void theEditsOfAWorkbookAreStoredUntilTheyAreUndone() throws IOException {
        var job = terminal.with("book() { as ${1:-kim} extract --output t.xlsx; }");
        provider.model = _ -> "SAY {\"payer\": \"Zoe\", \"amount\": 99}";
        job.ok("join kim lee; mkdir in; for n in 1 2 3; do echo Bill of ${n}0 EUR > in/$n.txt; done; book");
        type(1, "amount", Value.of(10));
        type(1, "payer", Value.of("Ann"));
        type(2, "confirmed", Value.of("x"));
        job.ok("book").says("Stored from the workbook: 2 corrected values and 1 confirmed row");

        // No answer is kept for this prompt.
        provider.model = _ -> "SAY {\"payer\": \"Max\", \"amount\": 77}";
        job.ok("mkdir new; cd new; cp ../*.kubeconfig .; mkdir in; for n in 1 2 3; do cp ../in/$n.txt in/copy$n.txt; done;"
                + " as kim extract --prompt Again. --output u.csv; cat u.csv")
                .says("in/copy1.txt,Completed,Ann,10,", "in/copy2.txt,Completed,Zoe,99,",
                        "in/copy3.txt,Completed,Max,77,");

        job.ok("book lee").says("corrected cells stay").doesNotSay("Stored from").doesNotSay("is kept as");
        assertEquals(List.of("Ann", "10", "x"), List.of(cell(1, "payer"), cell(1, "amount"), cell(2, "confirmed")));
        job.ok("as lee swarm knowledge corrections").says("has no corrections");

        type(1, "amount", Value.of(99));
        type(2, "confirmed", Value.EMPTY);
        job.ok("book").says("Stored from the workbook: 3 retracted values").doesNotSay("a person has changed stay");
        assertEquals(List.of("Ann"), job.stdout("as kim swarm knowledge corrections --json | jq -r .value").lines());

        job.ok("as kim swarm knowledge retract $(as kim swarm knowledge corrections --json | jq -r .id); book")
                .says("cells have the model's values again", "3 of 3 rows are to check")
                .doesNotSay("Stored from");
        assertEquals(List.of("Zoe", "99"), List.of(cell(1, "payer"), cell(1, "amount")));
        job.ok("as kim swarm knowledge corrections").says("has no corrections");
    }

    @Tag("thorough")
    @Test
    void anEditedLineItemOfAWorkbookIsStored() throws IOException {
        var job = terminal
                .with("lines() { as max swarm extract a.txt --fields 'lines[](part, price:number)' \"$@\"; }");
        provider.model = _ -> answer("tea", 1, "tea", 2);
        job.ok("join max; echo 'tea 1, tea 3' > a.txt; lines --output t.xlsx");
        type(2, "lines.price", Value.of(3));

        job.ok("lines --output t.xlsx").says("Stored from the workbook: 1 corrected value");
        job.ok("lines").says("tea,1,", "tea,3,");
    }

    private void type(int row, String heading, Value value) throws IOException {
        new WorkbookEditor(files.folder().resolve("t.xlsx")).type(row, heading, value);
    }

    private String cell(int row, String heading) throws IOException {
        return new WorkbookEditor(files.folder().resolve("t.xlsx")).cell(row, heading);
    }

    private static String answer(String first, int firstPrice, String second, int secondPrice) {
        return "SAY {\"lines\": [{\"part\": \"%s\", \"price\": %d}, {\"part\": \"%s\", \"price\": %d}]}".formatted(
                first,
                firstPrice, second, secondPrice);
    }
}
