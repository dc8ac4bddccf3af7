package io.claudeflow.swarm.e2e;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** The life of a local swarm that a job has started. Each test needs a swarm of its own. */
@Tag("thorough")
class AutoStartIT {
    private static final String PRELUDE = """
            exec 2>&1
            java=("$@"); swarm() { "${java[@]}" "$@"; }
            job() { swarm extract rows.csv --fields amount:number "$@"; }
            connect() { job --model scripted --endpoint "$ENDPOINT" --key-env KEY "$@"; }
            pid() { sed -n 's/^pid=//p' swarm/local/run.properties; }
            left() { echo "left: $(find /proc/[0-9]*/cwd -maxdepth 0 -lname "$XDG_STATE_HOME/swarm/*" 2>/dev/null | wc -l)"; }
            calls() { echo "calls: $(wc -l <"$XDG_STATE_HOME/calls")"; }
            trap 'swarm down || true' EXIT
            printf 'text\\ntwelve\\n' >rows.csv
            """;

    @TempDir
    Path folder;

    private Command.Answer bash(String script) throws IOException {
        try (var provider = new ScriptedProvider()) {
            provider.model = _ -> {
                countCall();
                return "SAY {\"amount\": 12}";
            };
            var words = new ArrayList<>(List.of("bash", "-ec", PRELUDE + script, "bash"));
            words.addAll(Launch.swarm());
            return new Command(words,
                    Map.of("XDG_STATE_HOME", folder.toString(), "KUBECONFIG", "", "ENDPOINT", provider.endpoint(),
                            "KEY", ScriptedProvider.KEY),
                    folder).run(Duration.ofMinutes(10), "").ok();
        }
    }

    private void countCall() {
        try {
            Files.writeString(folder.resolve("calls"), "\n", StandardOpenOption.CREATE, StandardOpenOption.APPEND);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Test
    void twoJobsStartOneSwarmWhichStopsAfterItsLastTask() throws IOException {
        bash("""
                OPENAI_BASE_URL=$ENDPOINT OPENAI_API_KEY=$KEY job || echo "no model: $?"
                test ! -e swarm
                export SWARM_IDLE_TIMEOUT=15s
                connect >one 2>&1 &
                connect >two 2>&1
                wait $!
                echo "starts: $(cat one two | grep -c 'Starting the local swarm')"
                job --model other --endpoint "$ENDPOINT" || echo "other model: $?"
                swarm task submit --name long -- sh -c 'sleep 25; echo finished'
                while [ -e swarm/local/run.properties ]; do sleep 1; done
                swarm task logs long
                job
                swarm down
                swarm task logs long || true
                """).inOrder("add --model", "no model: 2", "starts: 1", "does not list the model other",
                "other model: 2",
                "Starting the local swarm", "finished", "twelve,12", "start it with: swarm up");
    }

    @Test
    void upTakesOverAndAScriptResumesNoStoredWork() throws IOException {
        bash("""
                connect
                swarm task submit --name endless -- sleep 3600
                first=$(pid)
                swarm up --detach
                test "$(pid)" = "$first"
                test ! -e swarm/local/clients
                swarm down
                job || echo "stored work: $?"
                """).inOrder("no longer stops by itself", "unfinished tasks", "(endless)", "swarm up --detach",
                "stored work: 3");
    }

    @Test
    void upRestartsAnIdleSwarmWithItsOwnFolderAndCluster() throws IOException {
        bash("""
                connect
                swarm up --detach -f - <<<'{apiVersion: swarm.claudeflow.io/v1alpha1, kind: SwarmCluster, metadata: {name: own},
                  spec: {topology: mesh, replicas: 1, hiveMind: {replicas: 1}}}'
                test ! -e swarm/local/clients
                swarm task submit --wait -- wc -l rows.csv
                """)
                .inOrder("Taking over", "2 rows.csv", "by own-");
    }

    @Test
    @EnabledOnOs(OS.LINUX)
    void inCiTheSwarmEndsWithItsLastCommandHoweverThatEnds() throws IOException {
        bash("""
                export CI=true
                connect
                left
                mkdir project && cd project && touch file
                endless() {
                  "${java[@]}" fix "sleep $1" & command=$!
                  until pgrep -fx "sleep $1" >/dev/null; do kill -0 $command; sleep 0.2; done
                }
                endless 86001
                (cd .. && job)
                pgrep -fx 'sleep 86001' >/dev/null && echo "the other job goes on"
                kill -TERM $command
                wait $command || echo "terminated: $?"
                left
                endless 86002
                kill -KILL $command
                until [ "$(left)" = "left: 0" ]; do sleep 0.2; done
                pgrep -fx 'sleep 8600[12]' || echo "no script"
                cd ..
                job
                swarm down
                calls
                """).inOrder("In CI, it stops", "twelve,12", "left: 0", "twelve,12", "the other job goes on",
                "terminated: 143", "left: 0", "no script", "twelve,12", "has already stopped", "calls: 1");
    }

    @Test
    @EnabledOnOs(OS.LINUX)
    void aCommandThatReadsResumesNoStoredWork() throws IOException {
        bash("""
                connect --report report.json
                swarm task submit --name endless -- sleep 3600
                until swarm task list | grep -q 'endless.*Running'; do sleep 0.2; done
                CI=true swarm status >/dev/null
                kill -0 "$(pid)" && echo "it has stayed"
                kill -TERM "$(pid)"
                until [ "$(left)" = "left: 0" ]; do sleep 0.2; done
                CI=true swarm task items "$(grep -o 'extract-[a-z0-9]*' report.json | head -n 1)" -o csv
                left
                CI=true job || echo "stored work: $?"
                """).inOrder("it has stayed", "No agent is started", "(endless)", "twelve,12", "left: 0",
                "stored work: 3");
    }

    @Test
    void aClusterOfTheUsersOwnTakesOverTheModelAndTheMemory() throws IOException {
        bash("""
                connect --report report.json
                task=$(grep -o 'extract-[a-z0-9]*' report.json | head -n 1)
                swarm llm use --keep-default scripted --price 1,2.25 || echo "The script calls no tool, so the test call fails."
                swarm task correct "$task" --item 1 amount=13
                swarm memory put team/pi '{"pi": 3.14159265358979323846264}' --ttl 24h
                swarm knowledge add 'Invoices are in euros.'
                : >calls
                own() {
                  echo "{apiVersion: swarm.claudeflow.io/v1alpha1, kind: SwarmCluster, metadata: {name: own},
                    spec: {topology: mesh, replicas: 1, hiveMind: {replicas: 1}, memory: {replication: 1}, neural: {enabled: false}$1}}"
                }
                own | swarm up --detach -f -
                swarm get swarmcluster/own -o yaml | grep 'output: '
                job
                swarm memory get team/pi
                swarm knowledge search euros
                swarm task correct "$task" --item 1 amount=14
                KEY=newer connect
                calls
                own ", agentTemplate: {llm: {endpoint: '$ENDPOINT', model: of-the-manifest}}" | swarm apply -f -
                swarm get swarmcluster/own -o yaml
                """)
                .inOrder("own takes over the models of small",
                        "1 corrected item, 1 kept answer, 1 finding, 1 other value", "output: 2.25",
                        "Using the SwarmCluster own",
                        "twelve,13", "3.14159265358979323846264", "Invoices are in euros.", "twelve,14", "calls: 0",
                        "of-the-manifest");
    }
}
