package io.claudeflow.swarm.e2e;

import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.regex.Pattern;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;

/** The Python client and the proxy, in a folder and a virtual environment outside the checkout. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
abstract class ClientScenarios {
    private static final Pattern INVOICE = Pattern.compile("Invoice of (\\d+) € for (\\S+)\\.");

    final ScriptedProvider provider;
    Path folder = Path.of("/");

    ClientScenarios(ScriptedProvider provider) {
        this.provider = provider;
        provider.model = turn -> {
            var invoice = INVOICE.matcher(turn.prompt());
            if (invoice.find()) {
                return "SAY {\"payer\": \"" + invoice.group(2) + "\", \"amount\": " + invoice.group(1) + "}";
            }
            return turn.prompt().contains("SAY ")
                    ? ScriptedProvider.followPrompt(turn)
                    : turn.outputs().isEmpty()
                            ? ScriptedProvider.call("shell", Map.of("command", "df ."))
                            : "SAY " + turn.outputs().getLast();
        };
    }

    /** Runs a script that has the command kubectl. */
    abstract Command.Answer bash(String script);

    void prints(String script, String... parts) {
        var answer = bash(
                "set -e; cd %s; unset -f swarm; export PATH=$PWD/bin:$PATH; repository=%s; k() { kubectl -n clients \"$@\"; }\n%s"
                        .formatted(folder, LocalSwarm.REPOSITORY, script))
                .ok();
        System.out.println(answer.err());
        answer.inOrder(parts);
    }

    @BeforeAll
    void start(@TempDir Path empty) {
        folder = empty;
        prints("""
                kubectl create namespace clients
                k create secret generic llm-key --from-literal=apiKey=%s
                k apply -f - <<<"---
                {apiVersion: swarm.claudeflow.io/v1alpha1, kind: SwarmCluster, metadata: {name: clients},
                 spec: {topology: mesh, replicas: 3, sandbox: true, memory: {replication: 1, persistence: true}, neural: {enabled: false}, agentTemplate: {llm: %s}}}"
                python3 -m venv .
                pip install -q --no-compile "$repository/clients/python" pydantic pandas
                pip install -q --no-compile --target libraries "$repository/clients/python"
                cat >bin/swarm <<'END'
                #!/bin/sh
                [ "$2" = borrow ] || set -- "$@" -n clients
                exec '%s' "$@"
                END
                chmod +x bin/swarm
                k wait --for=condition=Ready swarmcluster/clients --timeout=5m
                k wait --for=condition=LlmReady swarmcluster/clients --timeout=2m
                """
                .formatted(ScriptedProvider.KEY, provider.llm(), String.join("' '", Launch.client())));
    }

    @AfterAll
    void stop() {
        bash("kubectl delete namespace clients --wait=false").ok();
        provider.close();
    }

    @Tag("thorough")
    @Test
    void thePageWorksWhileTheLeadersPodIsDeleted() {
        int before = provider.served.size();
        var deletion = CompletableFuture.runAsync(() -> {
            Awaitility.await().atMost(Duration.ofMinutes(3)).until(() -> provider.served.size() > before + 50);
            prints("k delete pod --now \"$(k get swarmcluster clients -o 'jsonpath={.status.mesh.leader}')\"",
                    "deleted");
        });
        prints("python \"$repository/qa/e2e/src/test/python/python_page.py\" \"$repository/docs/python.md\" 1000",
                "the page works");
        deletion.join();
    }

    @Test
    void aTaskFindsItsSwarm() {
        prints("""
                cat >inner.py <<'END'
                import sys
                sys.path.append("libraries")
                from swarm_client import Swarm
                print(Swarm().map(["a" * 300, "b"], script="wc -c"))
                END
                swarm task submit --wait --retries 0 --input libraries inner.py
                """, "['300', '1']");
    }

    @Tag("thorough")
    @Test
    void theProxyNeedsItsSecretAndFollowsAPod() {
        prints("""
                coproc swarm proxy --until-eof
                read -ru "$COPROC" line; eval "$line"
                note() { curl -sS -w ' %{http_code}\\n' "$SWARM_URL/memory/v1/memory/proxy/note" "$@"; }
                auth=(-H "Authorization: Bearer $SWARM_TOKEN")
                note; note "${auth[@]}" -H 'Host: example.com'; note "${auth[@]}" -X PUT -d kept
                k delete pod -l component=memory-gateway
                note "${auth[@]}" --retry 9
                """, " 401", " 403", " 201", "kept 200");
    }
}
