package io.claudeflow.swarm.operator.mesh.job;

import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import io.claudeflow.swarm.kit.kube.KubernetesClients;
import io.claudeflow.swarm.mesh.memory.MemoryCommand;
import io.claudeflow.swarm.mesh.memory.MemoryReply;
import io.claudeflow.swarm.operator.shared.identity.Labels;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodBuilder;
import io.fabric8.kubernetes.client.Config;
import io.fabric8.kubernetes.client.ConfigBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class JobLogsTest {
    private final List<String> asked = new CopyOnWriteArrayList<>();
    private final List<String> kept = new ArrayList<>();
    private final HttpServer server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    private final KubernetesClient client = KubernetesClients
            .with(new ConfigBuilder(Config.empty()).withMasterUrl("http://127.0.0.1:" + server.getAddress().getPort())
                    .build())
            .build();
    private final JobLogs logs = new JobLogs(text -> text.replace("secret", "***"), command -> {
        kept.add(((MemoryCommand.KeepLog) command).log());
        return new MemoryReply.Result("");
    }, client);
    private volatile String log = "";

    JobLogsTest() throws IOException {
        server.createContext("/", this::answer);
        server.start();
    }

    @AfterEach
    void close() {
        client.close();
        server.stop(0);
    }

    /** Like the kubelet, it applies tailLines first, and then keeps the first limitBytes. */
    private void answer(HttpExchange exchange) throws IOException {
        var pod = exchange.getRequestURI().getPath().split("/")[6];
        asked.add(pod);
        var query = Stream.of(exchange.getRequestURI().getQuery().split("&"))
                .collect(Collectors.toMap(pair -> pair.split("=")[0], pair -> pair.split("=")[1]));
        var lines = log.lines().toList();
        int tail = Math.min(lines.size(), Integer.parseInt(query.getOrDefault("tailLines", "2147483647")));
        var bytes = (String.join("\n", lines.subList(lines.size() - tail, lines.size())) + "\n")
                .getBytes(StandardCharsets.UTF_8);
        int length = Math.min(bytes.length, Integer.parseInt(query.get("limitBytes")));
        try (exchange) {
            exchange.sendResponseHeaders(pod.startsWith("away") ? 500 : pod.startsWith("bad") ? 400 : 200, length);
            exchange.getResponseBody().write(bytes, 0, length);
        }
    }

    private static Pod pod(String name, String node) {
        return new PodBuilder().withNewMetadata()
                .withName(name)
                .withNamespace("default")
                .addToLabels(Labels.TASK, "uid")
                .withAnnotations(Map.of(Labels.ATTEMPT, "1", Labels.STEP_PATH, ""))
                .endMetadata()
                .withNewSpec()
                .withNodeName(node)
                .endSpec()
                .withNewStatus()
                .addNewContainerStatus()
                .withName(Labels.JOB)
                .withNewState()
                .withNewTerminated()
                .withExitCode(1)
                .endTerminated()
                .endState()
                .endContainerStatus()
                .endStatus()
                .build();
    }

    @Test
    void theEndOfALongLogIsSaved() {
        log = ("x".repeat(99) + "\n").repeat(130_000) + "error: the secret is wrong";

        logs.save(pod("a", "one"));

        assertTrue(kept.getFirst().contains("only its last 1000 lines were saved\n"));
        assertTrue(kept.getFirst().endsWith("error: the *** is wrong\n"));
    }

    @Test
    void theEndOfALineThatFillsTheWholeLogIsSaved() {
        log = "begun\n" + "x".repeat(1_200_000) + "the end";

        logs.save(pod("a", "one"));

        assertTrue(kept.getFirst().endsWith("xthe end\n") && kept.getFirst().length() > 1_000_000);
    }

    @Test
    void aShortLogIsTheResult() {
        log = "the secret\nresult";

        assertEquals(Optional.of("the ***\nresult"), logs.result(pod("a", "one")));
    }

    @Test
    void aLongLogGivesItsLastWholeLinesAndSaysSo() {
        log = "a line\n".repeat(100_000) + "result";

        var result = logs.result(pod("a", "one")).orElseThrow();

        assertEquals("[... the beginning of the log is left out ...]\n" + "a line\n".repeat(577) + "result", result);
    }

    @Test
    void aLongLineIsCutNeitherInACharacterNorInASecret() {
        for (int shift = 0; shift < 9; shift++) {
            log = "€secret".repeat(2_000) + "x".repeat(shift);

            var result = logs.result(pod("a", "one")).orElseThrow();

            assertTrue(result.lines().toList().getLast().matches("[€*]{2000,}x*"), result);
            assertTrue(result.getBytes(StandardCharsets.UTF_8).length <= 4_096);
        }
    }

    @Test
    void theResultIsFoundBehindLinesThatExceedTheLimitOfARequest() {
        log = ("x".repeat(1 << 20) + "\n").repeat(13) + "result";

        assertTrue(logs.result(pod("a", "one")).orElseThrow().endsWith("left out ...]\nresult"));

        log = "x".repeat(13 << 20);
        assertTrue(logs.result(pod("a", "one")).orElseThrow().contains("its last line has more than 12 MiB"));
    }

    @Test
    void theKubeletsComplaintIsNoResult() {
        log = "unable to retrieve container logs for containerd://0123";

        assertEquals(Optional.empty(), logs.result(pod("a", "one")));
        assertEquals(Optional.empty(), logs.result(pod("away", "one")));
    }

    @Test
    void aScriptWithoutATerminationMessageCompletesWithItsLogOnceThatCanBeRead() {
        try (var job = new EndedJob("")) {
            log = "unable to retrieve container logs for containerd://0123";
            assertTrue(job.reconcile(client, Duration.ZERO).orElseThrow().endsWith("cannot be read yet"));

            log = "result";
            assertEquals(Optional.empty(), job.reconcile(client, Duration.ZERO));
            assertEquals(Optional.empty(), job.reconcile(client, Duration.ZERO));

            assertEquals(List.of("result"), job.results());
            assertEquals(2, asked.size());
        }
    }

    @Test
    void aLogThatCannotBeReadForAMinuteIsGivenUpWithAWarning() {
        try (var job = new EndedJob("")) {
            log = "unable to retrieve container logs for containerd://0123";

            assertEquals(Optional.empty(), job.reconcile(client, Duration.ofMinutes(1)));

            assertEquals(List.of(""), job.results());
            await().until(() -> job.eventReasons().contains("ResultNotRead"));
        }
    }

    @Test
    void aTerminationMessageComesBeforeTheLog() {
        try (var job = new EndedJob("42")) {
            assertEquals(Optional.empty(), job.reconcile(client, Duration.ZERO));

            assertEquals(List.of("42"), job.results());
            assertEquals(List.of(), asked);
        }
    }

    @Test
    void aNodeThatIsAwayIsNotAskedForEachOfItsPods() {
        log = "done";

        Stream.of(pod("away-1", "one"), pod("away-2", "one"), pod("bad", "two"), pod("good", "two"))
                .forEach(logs::save);

        assertEquals(List.of("away-1", "away-1", "bad", "good"), asked);
        assertEquals(1, kept.size());
    }
}
