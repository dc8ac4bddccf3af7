package io.claudeflow.swarm.e2e;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The Python client and the proxy. */
abstract class ClientScenarios {
    private final ScriptedProvider provider;
    private final Terminal terminal;

    ClientScenarios(ClientsSwarm clients) {
        provider = clients.provider;
        terminal = clients.terminal;
    }

    @Tag("thorough")
    @Test
    void thePageWorksWhileTheLeadersPodIsDeleted() {
        var deletion = CompletableFuture.runAsync(() -> {
            Awaitility.await().atMost(Duration.ofMinutes(3)).until(() -> provider.served.size() > 50);
            var leader = terminal.value("k get swarmcluster clients -o 'jsonpath={.status.mesh.leader}'");
            terminal.stdout("k delete pod --now " + leader).says("deleted");
        });
        terminal.stdout(
                "python \"$repository/qa/e2e/src/test/python/python_page.py\" \"$repository/docs/guides/python.md\" 1000")
                .says("the page works");
        deletion.join();
    }

    @Test
    void aTaskFindsItsSwarm() {
        terminal.ok("""
                cat >inner.py <<'END'
                import sys
                sys.path.append("libraries")
                from swarm_client import Swarm
                print(Swarm().map(["a" * 300, "b"], script="wc -c"))
                END
                """);
        terminal.stdout("swarm task submit --wait --retries 0 --input libraries inner.py").says("['300', '1']");
    }

    /** All requests are in one script, because they have to use the same proxy. Each writes its status and its body to files of its name. */
    @Tag("thorough")
    @Test
    void theProxyNeedsItsSecretAndFollowsAPod() {
        var requests = terminal.in("proxy");
        requests.ok(
                """
                                coproc swarm proxy --until-eof
                                read -ru "$COPROC" line; eval "$line"
                                request() { curl -sS -w '%{http_code}' -o $1.body "$SWARM_URL/memory/v1/memory/proxy/note" "${@:2}" > $1.status; }
                                auth=(-H "Authorization: Bearer $SWARM_TOKEN")
                                request anonymous
                                request foreign "${auth[@]}" -H 'Host: example.com'
                                request write "${auth[@]}" -X PUT -d kept
                                k delete pod -l component=memory-gateway
                                request read "${auth[@]}" --retry 9
                        # Without this line, bash would replace itself by curl, which closes the input of the proxy and ends it.
                        exit
                                """);
        assertEquals("401", requests.file("anonymous.status"), "a request without the secret is refused");
        assertEquals("403", requests.file("foreign.status"), "a request for another host is refused");
        assertEquals("201", requests.file("write.status"), "a request with the secret writes the entry");
        assertEquals("200", requests.file("read.status"), "the proxy reaches the pod that replaces the deleted one");
        assertEquals("kept", requests.file("read.body"), "the new pod has the entry");
    }
}
