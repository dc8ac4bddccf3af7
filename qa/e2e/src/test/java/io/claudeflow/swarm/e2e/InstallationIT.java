package io.claudeflow.swarm.e2e;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.dataformat.yaml.YAMLMapper;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** The ways to install the operator say the same, and an API server takes what they say to the letter. */
@Tag("kube")
class InstallationIT {
    private static final Path CHART = LocalSwarm.REPOSITORY.resolve("k8s/helm/swarm-operator");
    private static final YAMLMapper YAML = new YAMLMapper();
    private static LocalSwarm swarm;

    /** Each is a folder of Kustomize and some values of the chart. */
    enum Way {
        CLUSTER_WIDE("base"),
        ONE_NAMESPACE("one-namespace", "--set", "oneNamespace=true"), //
        HIGH_AVAILABILITY("high-availability", "--values", CHART.resolve("values-production.yaml").toString());

        private final String folder;
        private final List<String> values;

        Way(String folder, String... values) {
            this.folder = folder;
            this.values = List.of(values);
        }

        String kustomized() {
            return swarm.kubectl("kustomize", "k8s/kustomize/" + folder).ok().out();
        }
    }

    @BeforeAll
    static void start(@TempDir Path folder) {
        swarm = new LocalSwarm(Place.realest(), folder.resolve("data")).up("examples/minimal-cluster.yaml");
    }

    @AfterAll
    static void stop() {
        swarm.close();
    }

    @ParameterizedTest
    @EnumSource
    void theApiServerTakesItToTheLetter(Way way) {
        var taken = swarm.kubectlWithInput(way.kustomized(), "apply", "--server-side", "--force-conflicts",
                "--dry-run=server", "--validate=strict", "-f", "-").ok();
        assertFalse(taken.err().contains("Warning"), taken::toString);
    }

    @ParameterizedTest
    @EnumSource
    void theChartMakesTheSame(Way way) throws IOException {
        assertEquals(objects(way.kustomized()), objects(chart(way.values)));
    }

    @Test
    void thePrometheusOperatorFindsEveryPod() throws IOException {
        var objects = objects(chart(List.of("--api-versions", "monitoring.coreos.com/v1")));
        var monitor = Objects.requireNonNull(objects.get("PodMonitor/swarm"));
        assertEquals(monitor, YAML.readTree(LocalSwarm.REPOSITORY
                .resolve("k8s/kustomize/components/pod-monitor/pod-monitor.yaml")
                .toFile()));
        var label = monitor.at("/spec/selector/matchLabels").properties().iterator().next();
        var port = monitor.at("/spec/podMetricsEndpoints/0/port").asText();
        var ports = "jsonpath={range .items[*]}{.spec.containers[0].ports[*].name}{'\\n'}{end}";
        var all = swarm.kubectl("get", "pods", "-A", "-o", ports).ok().out().lines().toList();
        var found = swarm.kubectl("get", "pods", "-A", "-o", ports, "-l",
                label.getKey() + "=" + label.getValue().asText()).ok().out().lines().toList();
        assertEquals(all, found);
        assertTrue(found.size() > 3 && found.stream().allMatch(names -> names.contains(port)), found::toString);
    }

    /** The images cannot be pulled here, so only the API server checks Prometheus and Grafana. */
    @Test
    void theMonitoringIsTheSameByChartAndScript() throws IOException {
        var made = objects(chart(List.of("--set", "monitoring.install=true")));
        made.keySet().removeAll(objects(chart(List.of())).keySet());
        assertEquals(objects(Files.readString(LocalSwarm.REPOSITORY.resolve("k8s/monitoring/stack.yaml"))), made);
        assertTrue(made.containsKey("Service/grafana"));

        swarm.bash("""
                kubectl create namespace monitoring
                kubectl label namespace monitoring pod-security.kubernetes.io/warn=restricted
                """).ok();
        var taken = swarm.kubectl("apply", "--server-side", "--dry-run=server", "--validate=strict", "-f",
                "k8s/monitoring/stack.yaml").ok();
        assertFalse(taken.err().contains("Warning"), taken::toString);
        assertTrue(chart(List.of("--set", "monitoring.labels.release=stack")).contains("\"release=stack\""));
    }

    private static String chart(List<String> options) {
        var helm = Place.realBinaries().map(folder -> folder.resolve("helm")).filter(Files::isExecutable);
        Assumptions.assumeTrue(helm.isPresent(), "KUBEBUILDER_ASSETS holds no helm");
        var words = new ArrayList<>(List.of(helm.orElseThrow().toString(), "template", "swarm-operator",
                CHART.toString(), "--namespace", "swarm-system", "--kube-version", "1.34"));
        words.addAll(options);
        return new Command(words, Map.of(), LocalSwarm.REPOSITORY).run().ok().out();
    }

    /** By kind and name. The namespace is made by whoever installs a chart. */
    private static Map<String, JsonNode> objects(String yaml) throws IOException {
        var objects = new TreeMap<String, JsonNode>();
        try (var documents = YAML.readerFor(JsonNode.class).<JsonNode>readValues(yaml)) {
            while (documents.hasNext()) {
                var object = documents.next();
                if (object.isObject() && !object.path("kind").asText().equals("Namespace")) {
                    object.findValues("env").forEach(InstallationIT::sort);
                    objects.put(object.path("kind").asText() + "/" + object.at("/metadata/name").asText(), object);
                }
            }
        }
        return objects;
    }

    private static void sort(JsonNode environment) {
        var variables = new ArrayList<JsonNode>();
        environment.forEach(variables::add);
        variables.sort(Comparator.comparing(variable -> variable.path("name").asText()));
        ((ArrayNode) environment).removeAll().addAll(variables);
    }

    /** Run with -Dgolden.write to write it. */
    @Test
    void everyValueOfTheChartIsExplained() throws IOException {
        var json = new ObjectMapper();
        var schema = json.readTree(CHART.resolve("values.schema.json").toFile()).path("properties");
        var defaults = YAML.readTree(CHART.resolve("values.yaml").toFile());
        var table = new StringBuilder("| value | default | meaning |\n|---|---|---|\n");
        for (var value : schema.properties()) {
            table.append("| `%s` | `%s` | %s |%n".formatted(value.getKey(),
                    json.writeValueAsString(defaults.path(value.getKey())),
                    value.getValue().path("description").asText()));
        }
        var readme = CHART.resolve("README.md");
        var text = Files.readString(readme);
        var said = text.substring(0, text.indexOf("| value |")) + table;
        if (System.getProperty("golden.write") != null) {
            Files.writeString(readme, said);
        }
        assertEquals(said, text);
        assertEquals(schema.size(), defaults.size());
    }
}
