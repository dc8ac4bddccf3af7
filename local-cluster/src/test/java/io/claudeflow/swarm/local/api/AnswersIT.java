package io.claudeflow.swarm.local.api;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.fabric8.kubernetes.client.Client;
import io.fabric8.kubernetes.client.ConfigBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientBuilder;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.io.TempDir;

/**
 * Sends the same requests to the embedded API and to a real kube-apiserver, and compares status, reason, message and body, except for
 * values that are always new. The requests are in requests.txt, together with each intended difference and its line in DIFFERENCES.md.
 */
@SuppressWarnings("NullAway.Init")
@Tag("kube")
class AnswersIT {
    private static final ObjectMapper JSON = new ObjectMapper();
    private static final String UID = "[0-9a-f]{8}(-[0-9a-f]{4}){3}-[0-9a-f]{12}";
    private static final Path DIFFERENCES = Path.of("DIFFERENCES.md");

    private static ContractServer embedded;
    private static ContractServer real;

    /** @param differs the text in DIFFERENCES.md that allows this answer to differ; empty: it must be equal */
    private record Request(String line, String body, String differs) {
        String method() {
            return line.substring(0, line.indexOf(' '));
        }

        String path() {
            return line.substring(line.lastIndexOf(' ') + 1);
        }

        /** The content type of the body: the second of three words, if there are three. */
        String type() {
            var words = line.split(" ");
            return words.length == 3 ? words[1] : "application/json";
        }
    }

    private record Case(String title, List<Request> requests) {}

    @BeforeAll
    static void start(@TempDir Path folder) throws IOException {
        real = ContractServer.real(Files.createDirectories(folder.resolve("real")));
        embedded = ContractServer.embedded(Files.createDirectories(folder.resolve("embedded")));
        for (var server : List.of(real, embedded)) {
            try (var client = server.client()) {
                // The client repeats a request that a busy server answers too late, and then gets a conflict.
                client.resource(AnswersIT.class.getResourceAsStream("widgets-crd.yaml")).createOr(_ -> null);
                client.apiextensions()
                        .v1()
                        .customResourceDefinitions()
                        .withName("widgets.example.io")
                        .waitUntilCondition(crd -> crd != null && crd.getStatus() != null
                                && crd.getStatus().getConditions() != null
                                && crd.getStatus()
                                        .getConditions()
                                        .stream()
                                        .anyMatch(condition -> condition.getType().equals("Established")
                                                && condition.getStatus().equals("True")),
                                20, TimeUnit.SECONDS);
            }
        }
    }

    @AfterAll
    static void stop() {
        if (embedded != null) {
            embedded.close();
        }
        if (real != null) {
            real.close();
        }
    }

    private static List<Case> cases() throws IOException {
        try (var in = Objects.requireNonNull(AnswersIT.class.getResourceAsStream("requests.txt"))) {
            var cases = new ArrayList<Case>();
            for (var block : new String(in.readAllBytes(), StandardCharsets.UTF_8).split("\n(?=## )")) {
                var title = block.lines().findFirst().orElseThrow();
                if (title.startsWith("## ")) {
                    cases.add(new Case(title.substring(3),
                            Stream.of(block.substring(title.length()).strip().split("\n\n+"))
                                    .map(AnswersIT::request)
                                    .toList()));
                }
            }
            return cases;
        }
    }

    private static Request request(String text) {
        var lines = new ArrayList<>(text.lines().toList());
        var differs = lines.getFirst().startsWith("differs: ")
                ? lines.removeFirst().substring("differs: ".length())
                : "";
        return new Request(lines.removeFirst(), String.join("\n", lines), differs);
    }

    @TestFactory
    Stream<DynamicTest> theSameIsAnswered() throws IOException {
        var page = Files.readString(DIFFERENCES);
        return cases().stream().map(one -> DynamicTest.dynamicTest(one.title(), () -> {
            var namespace = one.title().toLowerCase(Locale.ROOT).replaceAll("[^a-z]+", "-");
            try (var there = hasty(real); var here = hasty(embedded)) {
                prepare(there, namespace);
                prepare(here, namespace);
                var wrong = new ArrayList<String>();
                for (var request : one.requests()) {
                    var wanted = answer(there, request, namespace);
                    var got = answer(here, request, namespace);
                    if (request.differs().isEmpty()) {
                        if (!wanted.equals(got)) {
                            wrong.add(request.line() + "\n  real:     " + wanted + "\n  embedded: " + got);
                        }
                    } else {
                        assertTrue(page.contains(request.differs()),
                                () -> "DIFFERENCES.md does not say: " + request.differs());
                        assertNotEquals(wanted, got, request.line() + " does not differ any more");
                    }
                }
                assertEquals("", String.join("\n", wrong));
            }
        }));
    }

    /** A client that does not retry after server errors. */
    private static KubernetesClient hasty(ContractServer server) {
        return new KubernetesClientBuilder()
                .withConfig(new ConfigBuilder(server.config()).withRequestRetryBackoffLimit(0).build())
                .build();
    }

    private static void prepare(KubernetesClient client, String namespace) {
        client.resource(
                "{\"apiVersion\": \"v1\", \"kind\": \"Namespace\", \"metadata\": {\"name\": \"" + namespace + "\"}}")
                .create();
        client.resource(
                "{\"apiVersion\": \"v1\", \"kind\": \"ServiceAccount\", \"metadata\": {\"name\": \"default\", \"namespace\": \""
                        + namespace + "\"}}")
                .create();
    }

    /** Status and body as one line of text. */
    private static String answer(KubernetesClient client, Request request, String namespace) throws Exception {
        var http = client.adapt(Client.class).getHttpClient();
        var builder = http.newHttpRequestBuilder()
                .uri(client.getConfiguration().getMasterUrl().replaceAll("/$", "")
                        + request.path().replace("NS", namespace));
        if (request.path().contains("table")) {
            builder.header("Accept", "application/json;as=Table;v=v1;g=meta.k8s.io,application/json");
        }
        var body = request.body().replace("NS", namespace);
        var answer = http
                .sendAsync(builder.method(request.method(), request.type(), body.isEmpty() ? null : body).build(),
                        String.class)
                .get(20, TimeUnit.SECONDS);
        var said = String.valueOf(answer.body());
        var lines = new ArrayList<String>();
        for (var line : request.path().contains("watch=1") ? said.split("\n") : new String[]{said}) {
            lines.add(plain(line));
        }
        return answer.code() + " " + String.join(" ", lines);
    }

    private static String plain(String body) {
        try {
            return steady(JSON.readTree(body)).toString();
        } catch (IOException e) {
            return body;
        }
    }

    private static JsonNode columns(JsonNode definitions) {
        var columns = JSON.createArrayNode();
        definitions
                .forEach(column -> columns.add(column.path("name").asText() + " " + column.path("priority").asText()));
        return columns;
    }

    private static JsonNode inAnyOrder(JsonNode list) {
        var sorted = JSON.createArrayNode();
        steady(list).valueStream()
                .sorted(Comparator.comparing(JsonNode::toString))
                .forEach(sorted::add);
        return sorted;
    }

    /** Removes values that are always new, and sorts the fields. */
    private static JsonNode steady(JsonNode node) {
        if (node.isArray()) {
            var list = JSON.createArrayNode();
            node.forEach(item -> list.add(steady(item)));
            return list;
        }
        if (!(node instanceof ObjectNode object)) {
            return node.isTextual()
                    ? JSON.getNodeFactory()
                            .textNode(node.asText()
                                    .replaceAll("kube-api-access-[a-z0-9]{5}", "kube-api-access-X")
                                    .replaceAll(UID, "new")
                                    .replaceAll("^[0-9]+s$", "new"))
                    : node;
        }
        var sorted = JSON.createObjectNode();
        object.properties().stream().sorted(Map.Entry.comparingByKey()).forEach(field -> {
            switch (field.getKey()) {
                case "uid", "resourceVersion", "creationTimestamp", "deletionTimestamp", "time", "continue",
                        "serverAddressByClientCIDRs" ->
                    sorted.put(field.getKey(), field.getValue().isNull() ? null : "new");
                // Sorted, because the order depends on times in whole seconds, and a second may pass between two requests.
                case "managedFields" -> sorted.set(field.getKey(), inAnyOrder(field.getValue()));
                // DIFFERENCES.md guarantees only a column's name and whether it is always shown.
                case "columnDefinitions" -> sorted.set(field.getKey(), columns(field.getValue()));
                default -> sorted.set(field.getKey(), steady(field.getValue()));
            }
        });
        return sorted;
    }
}
