package io.claudeflow.swarm.operator.mesh.job;

import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import io.claudeflow.swarm.kit.error.ErrorCode;
import io.claudeflow.swarm.kit.error.SwarmException;
import io.claudeflow.swarm.kit.kube.KubernetesClients;
import io.claudeflow.swarm.mesh.environment.Labels;
import io.claudeflow.swarm.mesh.memory.MemoryCommand;
import io.claudeflow.swarm.mesh.memory.MemoryReply;
import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodBuilder;
import io.fabric8.kubernetes.client.Config;
import io.fabric8.kubernetes.client.ConfigBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.Charset;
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
    private volatile Charset charset = StandardCharsets.UTF_8;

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
        var lines = List.of(log.split("(?<=\n)"));
        int tail = Math.min(lines.size(), Integer.parseInt(query.getOrDefault("tailLines", "2147483647")));
        var bytes = String.join("", lines.subList(lines.size() - tail, lines.size())).getBytes(charset);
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
                .addNewContainer()
                .withName(Labels.JOB)
                .endContainer()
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

    private JobResult result() {
        return logs.result(pod("a", "one"), "").orElseThrow();
    }

    private static void assertFlaw(String start, JobResult result) {
        assertTrue(String.valueOf(result.flaw()).startsWith(start), result.flaw());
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

        assertEquals(new JobResult("the ***\nresult", null), result());
    }

    @Test
    void aLogLosesOnlyItsLastLineEnd() {
        for (var text : List.of("", "null", "{\"a\": 1}", "---\na: 1", " 1%\r100%", "a\r\nb", "a\0b", "a\n", "€")) {
            for (var end : List.of("\n", "\r\n")) {
                log = text + end;
                assertEquals(new JobResult(text, null), result());
            }
        }
        log = "";
        assertEquals(new JobResult("", null), result());
    }

    @Test
    void bytesThatAreNoTextAreAFlaw() {
        charset = StandardCharsets.ISO_8859_1;
        log = "Köln\n";

        assertEquals("K\uFFFDln", result().text());
        assertFlaw("has bytes that are not UTF-8 text", result());
    }

    @Test
    void theContainersOfAPodShareTheRoomForTerminationMessages() {
        var message = "x".repeat(3_072);
        var crowded = pod("a", "one").edit()
                .editSpec()
                .addToInitContainers(new Container(), new Container(), new Container())
                .endSpec()
                .build();

        assertEquals(Optional.of(new JobResult(message, null)), logs.result(pod("a", "one"), message));
        assertFlaw("is cut to the 3072 bytes", logs.result(crowded, message).orElseThrow());
        assertFlaw("is cut to the 4096 bytes",
                logs.result(pod("a", "one"), "secret" + "x".repeat(4_090)).orElseThrow());
    }

    @Test
    void aResultThatCannotBeMaskedIsWithheldAsAFlaw() {
        log = "the secret";
        var withoutSecrets = new JobLogs(_ -> {
            throw new SwarmException(ErrorCode.INVALID, "there is no Secret");
        }, _ -> new MemoryReply.Result(""), client);

        for (var message : List.of("", "the secret")) {
            assertEquals(
                    Optional.of(new JobResult("", "is withheld, because it cannot be masked: there is no Secret")),
                    withoutSecrets.result(pod("a", "one"), message));
        }
    }

    @Test
    void aLongLogGivesItsLastWholeLinesAndSaysSo() {
        log = "a line\n".repeat(100_000) + "result";

        var result = result().text();

        assertEquals("[... the beginning of the log is left out ...]\n" + "a line\n".repeat(577) + "result", result);
        assertFlaw("is cut", result());
    }

    @Test
    void aLongLineIsCutNeitherInACharacterNorInASecret() {
        for (int shift = 0; shift < 9; shift++) {
            log = "€secret".repeat(2_000) + "x".repeat(shift);

            var result = result().text();

            assertTrue(result.lines().toList().getLast().matches("[€*]{2000,}x*"), result);
            assertTrue(result.getBytes(StandardCharsets.UTF_8).length <= 4_096);
        }
    }

    @Test
    void theResultIsFoundBehindLinesThatExceedTheLimitOfARequest() {
        log = ("x".repeat(1 << 20) + "\n").repeat(13) + "result";

        assertTrue(result().text().endsWith("left out ...]\nresult"));
        assertFlaw("is cut", result());

        log = "x".repeat(13 << 20);
        assertTrue(result().text().contains("its last line has more than 12 MiB"));
    }

    @Test
    void theKubeletsComplaintIsNoResult() {
        for (var complaint : List.of("unable to retrieve container logs for containerd://0123",
                "failed to try resolving symlinks in path \"/var/log/pods/a/job/0.log\": no such file or directory",
                "failed to open log file \"/var/log/pods/a/job/0.log\": too many open files")) {
            log = complaint;
            assertEquals(Optional.empty(), logs.result(pod("a", "one"), ""));
        }
        assertEquals(Optional.empty(), logs.result(pod("away", "one"), ""));
    }

    @Test
    void aScriptWithoutATerminationMessageCompletesWithItsLogOnceThatCanBeRead() {
        try (var job = new EndedJob("")) {
            log = "unable to retrieve container logs for containerd://0123";
            assertTrue(job.reconcile(client, Duration.ZERO).orElseThrow().endsWith("cannot be read yet"));

            log = "result";
            assertEquals(Optional.empty(), job.reconcile(client, Duration.ZERO));
            assertEquals(Optional.empty(), job.reconcile(client, Duration.ZERO));

            assertEquals(List.of(new JobResult("result", null)), job.results());
            assertEquals(2, asked.size());
        }
    }

    @Test
    void aLogThatCannotBeReadForAMinuteIsGivenUpWithAWarning() {
        try (var job = new EndedJob("")) {
            log = "unable to retrieve container logs for containerd://0123";

            assertEquals(Optional.empty(), job.reconcile(client, Duration.ofMinutes(1)));

            assertEquals(List.of(JobResult.NOT_READ), job.results());
            await().until(() -> job.eventReasons().contains("ResultNotRead"));
        }
    }

    @Test
    void aTerminationMessageComesBeforeTheLog() {
        try (var job = new EndedJob("42")) {
            assertEquals(Optional.empty(), job.reconcile(client, Duration.ZERO));

            assertEquals(List.of(new JobResult("42", null)), job.results());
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
