package io.claudeflow.swarm.cli.llm;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import com.sun.net.httpserver.HttpServer;
import io.claudeflow.swarm.cli.CapturedShell;
import io.claudeflow.swarm.client.kube.KubeApi;
import io.claudeflow.swarm.client.kube.KubeObject;
import io.claudeflow.swarm.client.selection.KubeTarget;
import io.claudeflow.swarm.jobs.models.ModelSelection;
import io.claudeflow.swarm.jobs.models.WantedModel;
import io.claudeflow.swarm.kit.bus.Json;
import io.claudeflow.swarm.kit.error.SwarmException;
import io.claudeflow.swarm.spec.LanguageModels;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What a job may do on a team's cluster, whose API server here refuses every write. */
class ModelSelectionTest {
    private static final String OPENAI = "https://api.openai.com/v1";
    private static final KubeObject CLUSTER = new KubeObject(Json.read("""
            {"metadata": {"name": "team", "namespace": "default"}, "spec": {"languageModels": [
              {"name": "openai/small", "endpoint": "%s", "model": "small", "secretRef": {"name": "%s"}},
              {"name": "openai/oss", "endpoint": "http://own.test/v1", "model": "openai/oss"}]}}
            """.formatted(OPENAI, LanguageModels.boundSecret("team", OPENAI)), JsonNode.class));

    private final HttpServer server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    private final List<String> writes = new CopyOnWriteArrayList<>();
    private final CapturedShell shell;
    private final KubeApi api;
    private volatile boolean readsSecrets = true;

    ModelSelectionTest(@TempDir Path folder) throws IOException {
        server.createContext("/", exchange -> {
            try (exchange) {
                boolean reads = exchange.getRequestMethod().equals("GET");
                if (!reads) {
                    writes.add(exchange.getRequestURI().toString());
                }
                exchange.sendResponseHeaders(reads && readsSecrets ? 200 : 403, 0);
                var key = Base64.getEncoder().encodeToString("stored".getBytes(StandardCharsets.UTF_8));
                exchange.getResponseBody()
                        .write(Json.write(reads && readsSecrets ? Map.of("data", Map.of("apiKey", key)) : Map.of())
                                .getBytes(StandardCharsets.UTF_8));
            }
        });
        server.start();
        var kubeconfig = Files.writeString(folder.resolve("kubeconfig"), """
                current-context: test
                clusters: [{name: test, cluster: {server: "http://127.0.0.1:%d"}}]
                contexts: [{name: test, context: {cluster: test, user: test}}]
                users: [{name: test, user: {token: none}}]
                """.formatted(server.getAddress().getPort()));
        api = KubeApi.open(new KubeTarget(kubeconfig, "the test's server is gone"));
        shell = new CapturedShell(folder, Map.of("OPENAI_API_KEY", "mine", "NEW", "new", "SAME", "stored"));
    }

    @AfterEach
    void stop() {
        api.close();
        server.stop(0);
    }

    private List<String> select(WantedModel model) throws InterruptedException {
        return new ModelSelection(shell.context(), api, CLUSTER, false).select(List.of(model)).names();
    }

    private String refusal(WantedModel model) {
        return String.valueOf(assertThrows(SwarmException.class, () -> select(model)).getMessage());
    }

    @Test
    void theStoredKeyNeedsNoWriteAndNoWait() throws InterruptedException {
        assertEquals(List.of("openai/small"), select(new WantedModel("openai/small", null, "SAME")));
        assertEquals(List.of("", List.of()), List.of(shell.err(), writes));
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aNamedKeyThatMayDifferStopsTheJob(boolean readable) {
        readsSecrets = readable;
        var message = refusal(new WantedModel("openai/small", null, "NEW"));
        assertTrue(message.contains("llm use --keep-default openai/small --key-env NEW"), message);
        assertEquals(List.of(), writes);
    }

    @Test
    void aKeyThatIsOnlyInTheEnvironmentGivesWayWithAWarning() throws InterruptedException {
        assertEquals(List.of("openai/small"), select(new WantedModel("openai/small")));
        assertTrue(shell.err().contains("this job uses the swarm's key"), shell::err);
        assertEquals(List.of(), writes);
    }

    @Test
    void aVendorsKeyIsNotOfferedToAnotherServerWithItsPrefix() throws InterruptedException {
        assertEquals(List.of("openai/oss"), select(new WantedModel("openai/oss")));
        assertEquals("", shell.err());
    }

    @Test
    void aUserWhoMayNotConnectIsToldWhomToAskBeforeAKeyIsStored() {
        var message = refusal(new WantedModel("small", "http://other.test/v1", "NEW"));
        assertTrue(message.contains("The swarm has openai/small")
                && message.contains("Ask somebody who may change the SwarmCluster team"), message);
        assertEquals(List.of(true), writes.stream().map(path -> path.contains("dryRun=All")).toList());
    }

    @Test
    void aJobDoesNotChangeTheContextOfATeamsModel() {
        var message = refusal(new WantedModel("openai/oss").withContext(8_192));

        assertTrue(message.contains("swarm llm use --keep-default openai/oss --context 8192"), message);
        assertEquals(List.of(), writes);
    }
}
