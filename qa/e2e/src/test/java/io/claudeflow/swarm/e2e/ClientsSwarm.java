package io.claudeflow.swarm.e2e;

import java.nio.file.Path;
import java.util.function.Function;
import java.util.regex.Pattern;

/**
 * The fixture that the suites of {@link ClientsIT} and {@link RealClientsIT} share: a SwarmCluster in the namespace {@code clients}, its
 * provider, and a virtual environment with the Python client outside the checkout. The tests run one at a time.
 */
final class ClientsSwarm implements AutoCloseable {
    private static final Pattern INVOICE = Pattern.compile("Invoice of (\\d+) € for (\\S+)\\.");

    final ScriptedProvider provider;
    /** Its commands run in the active virtual environment's folder. {@code k} and {@code swarm} work in the namespace, and $repository is the checkout. */
    final Terminal terminal;

    private volatile Path folder = Path.of("/");

    /** @param bash runs a script that has the command kubectl */
    ClientsSwarm(ScriptedProvider provider, Function<String, Command.Answer> bash) {
        this.provider = provider;
        terminal = new Terminal(script -> bash.apply(
                "set -e; cd %s; unset -f swarm; export PATH=$PWD/bin:$PATH; repository=%s; k() { kubectl -n clients \"$@\"; }\n%s"
                        .formatted(folder, LocalSwarm.REPOSITORY, script)));
    }

    void start(Path emptyFolder) {
        folder = emptyFolder;
        provider.model = ClientsSwarm::usualReply;
        terminal.ok(
                """
                        kubectl create namespace clients
                        k create secret generic llm-key --from-literal=apiKey=%s
                        k apply -f - <<<"---
                        {apiVersion: swarm.claudeflow.io/v1alpha1, kind: SwarmCluster, metadata: {name: clients},
                         spec: {topology: mesh, replicas: 3, memory: {replication: 1, persistence: true}, neural: {enabled: false}, agentTemplate: {llm: %s}}}"
                        python3 -m venv --without-scm-ignore-files .
                        pip install -q --no-compile "$repository/clients/python" pydantic pandas
                        pip install -q --no-compile --target libraries "$repository/clients/python"
                        cat >bin/swarm <<'END'
                        #!/bin/bash
                        for ((options = 0; options < $#; options++)); do [ "${@:options+1:1}" != -- ] || break; done
                        [ "$2" = borrow ] || set -- "${@:1:options}" -n clients "${@:options+1}"
                        exec '%s' "$@"
                        END
                        chmod +x bin/swarm
                        k wait --for=condition=Ready swarmcluster/clients --timeout=5m
                        k wait --for=condition=LlmReady swarmcluster/clients --timeout=2m
                        """
                        .formatted(ScriptedProvider.KEY, provider.llm(), String.join("' '", Launch.client())));
    }

    /** Each test begins with the usual model, and with no calls of the provider. */
    void beginTest() {
        provider.model = ClientsSwarm::usualReply;
        provider.served.clear();
        terminal.clearHistory();
    }

    /** Reads an invoice, follows a prompt that has its replies, or else runs one command. */
    private static String usualReply(ScriptedProvider.Turn turn) {
        var invoice = INVOICE.matcher(turn.prompt());
        if (invoice.find()) {
            return "SAY {\"payer\": \"" + invoice.group(2) + "\", \"amount\": " + invoice.group(1) + "}";
        }
        return turn.prompt().contains("SAY ")
                ? ScriptedProvider.followPrompt(turn)
                : turn.outputs().isEmpty() ? ScriptedProvider.shell("df .") : "SAY " + turn.outputs().getLast();
    }

    @Override
    public void close() {
        // JUnit may have deleted the folder already.
        folder = Path.of("/");
        try (provider) {
            terminal.ok("kubectl delete namespace clients --wait=false");
        }
    }
}
