package io.claudeflow.swarm.e2e;

import static io.claudeflow.swarm.e2e.ScriptedProvider.shell;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.net.InetAddress;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * The fixture that the suites of {@link UserFilesIT} and {@link RealUserFilesIT} share: a SwarmCluster in the namespace {@code files}, its
 * provider, and a terminal in an empty folder for each test. The swarm's first provider is down, so its fallback answers. The tests run one at
 * a time and find each other's tasks, so their tasks need different names.
 */
final class FilesSwarm implements AutoCloseable {
    private static final String FUNCTIONS = """
            export LC_ALL=C.UTF-8; namespace=files
            # k and swarm work in $namespace.
            k() { kubectl -n $namespace "$@"; }
            eval "anywhere_$(declare -f swarm)"
            swarm() { if [ "$1" = task ]; then anywhere_swarm task "$2" -n $namespace "${@:3}"; else anywhere_swarm "$@" -n $namespace; fi; }
            # commit makes the folder a repository, and commits all its files.
            commit() { git init -qb main . 2>/dev/null; git add -A; git -c user.name=t -c user.email=t@t commit -qm t; }
            # create NAME FIELDS applies a SwarmTask that has no retries.
            create() {
              swarm apply "${@:3}" -f - <<<"{apiVersion: swarm.claudeflow.io/v1alpha1, kind: SwarmTask, metadata: {name: $1}, spec: {retries: {limit: 0}, $2}}"
            }
            # ended NAME waits for a task, and prints its phase, message, result and warnings.
            ended() {
              k wait --for=jsonpath='{.status.finishedAt}' "swarmtask/$1" --timeout=2m >/dev/null
              k get swarmtask "$1" -o 'jsonpath={.status.phase}: {.status.message} {.status.result} {.status.warnings}{"\\n"}'
            }
            # task NAME FIELDS creates a task and waits for it.
            task() { create "$@"; ended "$1"; }
            # fix NAME OPTION... lets a model with a shell work on the folder, and waits for it.
            fix() { swarm task submit --wait --input . --tool shell --prompt Go. --name "$@"; }
            # approve NAME waits until the task asks for an approval, and gives it.
            approve() { until swarm task approve "$1" 2>/dev/null; do sleep 0.3; done; }
            """;

    final ScriptedProvider provider;
    /** Its commands run in {@link #folder()}, and have the shell functions above. */
    final Terminal terminal;
    /** The address at which pods reach this machine. */
    final InetAddress address;

    private volatile Path folder = Path.of("/");
    private @Nullable Gitea gitea;

    /** @param bash runs a script that has the commands kubectl and swarm */
    FilesSwarm(InetAddress address, Function<String, Command.Answer> bash) throws IOException {
        this.address = address;
        provider = new ScriptedProvider(address);
        terminal = new Terminal(script -> bash.apply(FUNCTIONS + "cd " + folder + "\n" + script));
    }

    void start() {
        terminal.ok(
                """
                        kubectl create namespace files
                        k create secret generic llm-key --from-literal=apiKey=%s
                        k apply -f - <<<"---
                        {apiVersion: swarm.claudeflow.io/v1alpha1, kind: SwarmCluster, metadata: {name: files},
                         spec: {topology: mesh, replicas: 3, memory: {replication: 1, persistence: true}, neural: {enabled: false},
                                agentTemplate: {llm: {endpoint: 'http://127.0.0.1:1', prices: {scripted: {input: 1, output: 1}}, fallbacks: [%s]}}}}"
                        k wait --for=condition=Ready swarmcluster/files --timeout=5m
                        """
                        .formatted(ScriptedProvider.KEY, provider.llm()));
    }

    void beginTest(Path emptyFolder) {
        folder = emptyFolder;
        provider.served.clear();
        provider.reviewer = ScriptedProvider.ACCEPTING;
        terminal.clearHistory();
    }

    void endTest() {
        folder = Path.of("/");
        if (gitea != null) {
            gitea.afterRequest = _ -> {};
            terminal.hasNeverPrinted(gitea.swarmToken());
        }
        assertNull(provider.failure.getAndSet(null), "an assertion in the scripted model has failed");
    }

    /** The folder of the running test. */
    Path folder() {
        return folder;
    }

    /** Starts a Gitea for the first test that asks for it. It skips the test if the program is missing. */
    Gitea gitea() throws IOException {
        assumeTrue(System.getenv(Gitea.VARIABLE) != null, Gitea.VARIABLE + " names no Gitea (CONTRIBUTING.md)");
        if (gitea == null) {
            gitea = new Gitea(address, LocalSwarm.sharedFolder("gitea"), terminal);
        }
        return gitea;
    }

    /** The model gives these replies, one in each turn. */
    void replies(String... lines) {
        provider.model = turn -> ScriptedProvider
                .followPrompt(new ScriptedProvider.Turn(turn.request(), String.join("\n", lines), turn.outputs()));
    }

    /** The model gives the candidates these commands in turn. */
    void candidates(String... commands) {
        var next = new AtomicInteger();
        provider.model = turn -> turn.outputs().isEmpty()
                ? shell(commands[next.getAndIncrement() % commands.length])
                : "SAY " + turn.outputs().getLast();
    }

    JsonNode status(String task) {
        return terminal.stdout("k get swarmtask " + task + " -o json").json().path("status");
    }

    String uid(String task) {
        return terminal.value("k get swarmtask " + task + " -o 'jsonpath={.metadata.uid}'");
    }

    /** The files that the patch of a task changes. */
    List<String> changedFiles(String task) {
        return terminal.stdout("swarm task diff " + task)
                .lines()
                .stream()
                .filter(line -> line.startsWith("diff"))
                .map(line -> line.replaceFirst(".* b/", ""))
                .toList();
    }

    /** The lines that a patch adds. The arguments are those of {@code swarm task diff}. */
    List<String> addedLines(String arguments) {
        return terminal.stdout("swarm task diff " + arguments)
                .lines()
                .stream()
                .filter(line -> line.startsWith("+") && !line.startsWith("+++"))
                .map(line -> line.substring(1))
                .toList();
    }

    /** The pod of the hive-mind's leader. */
    String leader() {
        return terminal.value("k get swarmcluster files -o 'jsonpath={.status.mesh.leader}'");
    }

    /** Deletes pods without a grace period, all with one command. */
    void kill(List<String> pods) {
        var output = terminal.run("k delete pod --force --grace-period=0 --wait=false " + String.join(" ", pods));
        pods.forEach(pod -> output.says('"' + pod + "\" force deleted"));
    }

    @Override
    public void close() throws IOException {
        try (provider; var _ = gitea) {
            terminal.ok("kubectl delete namespace files --wait=false");
        }
    }
}
