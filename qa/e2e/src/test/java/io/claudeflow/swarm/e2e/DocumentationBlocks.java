package io.claudeflow.swarm.e2e;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.dataformat.yaml.YAMLFactory;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.awaitility.Awaitility;

/** The YAML blocks of the user documentation, cut out of it; a part of a resource is completed to a whole one. */
final class DocumentationBlocks {
    private static final Pattern FENCE = Pattern.compile("^( *)```yaml\\n(.*?)^ *```",
            Pattern.MULTILINE | Pattern.DOTALL);
    private static final ObjectMapper YAML = new ObjectMapper(new YAMLFactory());

    /** By the numbers of the blocks that have resources of ours: what this release does not have of them, as their conditions say. */
    private static final String LACKING = """
            1
            2
            3
            4
            5
            6
            7
            8
            9
            10
            11
            12
            13
            15
            16
            19
            """;

    private static final String NAMESPACE = """
            apiVersion: v1
            kind: Namespace
            metadata: {name: block-%d, labels: {of: documentation}}
            ---
            """;
    /** What runs in the pods has tests of its own, and a node has no room for all of them: a real API server refuses them. */
    private static final String NO_PODS = """
            apiVersion: admissionregistration.k8s.io/v1
            kind: ValidatingAdmissionPolicy
            metadata: {name: documentation-has-no-pods}
            spec:
              matchConstraints:
                resourceRules: [{apiGroups: [""], apiVersions: [v1], operations: [CREATE], resources: [pods]}]
              validations: [{expression: "false", message: no pods here, reason: Forbidden}]
            ---
            apiVersion: admissionregistration.k8s.io/v1
            kind: ValidatingAdmissionPolicyBinding
            metadata: {name: documentation-has-no-pods}
            spec:
              policyName: documentation-has-no-pods
              validationActions: [Deny]
              matchResources: {namespaceSelector: {matchLabels: {of: documentation}}}
            ---
            """;

    private DocumentationBlocks() {}

    /**
     * Applies all, each in a namespace of its own, and reads what becomes of them. In the end nothing is left.
     *
     * @param bash runs a script on the cluster
     * @param real whether it has a real API server
     */
    static void apply(Function<String, Command.Answer> bash, boolean real) {
        var blocks = all();
        assertEquals(19, blocks.size(), "blocks in the document");
        var namespaces = blocks.stream()
                .map(block -> NAMESPACE.formatted(block.number()))
                .collect(Collectors.joining());
        bash.apply(typed("kubectl apply -f -", (real ? NO_PODS : "") + namespaces)).ok();
        for (var block : blocks) {
            var command = block.yaml().matches("(?s).*kind: \"?Deployment.*")
                    ? "kubectl apply --server-side --force-conflicts --field-manager=reader -f -"
                    : "kubectl -n block-" + block.number() + " apply -f -";
            bash.apply(typed(command, block.yaml())).ok();
        }
        Awaitility.await("conditions").untilAsserted(() -> assertEquals(LACKING, lacking(bash)));
        bash.apply("""
                kubectl delete namespaces -l of=documentation --wait=false
                until [ -z "$(kubectl get namespaces -l of=documentation -o name)" ]; do sleep 1; done
                """ + (real ? typed("kubectl delete -f -", NO_PODS) : "")).ok();
    }

    private static String typed(String command, String manifest) {
        return command + " <<'END'\n" + manifest + "\nEND";
    }

    /**
     * One block.
     *
     * @param number   from 1, in the order of the document
     * @param complete whether the block was a whole resource and is given to the letter
     * @param yaml     what to apply
     */
    record Block(int number, boolean complete, String yaml) {
        @Override
        public String toString() {
            return "block " + number + ": " + yaml.lines().filter(line -> !line.startsWith("#")).limit(4).toList();
        }
    }

    /** A block whose resources have no conditions yet is not among them. */
    private static String lacking(Function<String, Command.Answer> bash) {
        var lacking = new TreeMap<Integer, Set<String>>();
        var answer = bash
                .apply("""
                        kubectl get swarmclusters,swarmagents,swarmtasks,swarmmemories -A -o \
                          'jsonpath={range .items[*]}{.metadata.namespace}:{.status.conditions[*].status}:{.status.conditions[?(@.reason=="NotAvailable")].type}{"\\n"}{end}'
                        """)
                .ok();
        for (var line : answer.out().lines().toList()) {
            var parts = line.split(":", -1);
            if (parts[0].startsWith("block-") && !parts[1].isEmpty()) {
                var types = lacking.computeIfAbsent(Integer.valueOf(parts[0].substring("block-".length())),
                        _ -> new TreeSet<>());
                Stream.of(parts[2].split(" ")).filter(type -> !type.isEmpty()).forEach(types::add);
            }
        }
        return lacking.entrySet()
                .stream()
                .map(block -> (block.getKey() + " " + String.join(" ", block.getValue())).strip() + "\n")
                .collect(Collectors.joining());
    }

    static List<Block> all() {
        try (var stream = DocumentationBlocks.class.getResourceAsStream("/user-documentation.md")) {
            if (stream == null) {
                throw new IllegalStateException("user-documentation.md is not among the test's resources");
            }
            var document = new String(stream.readAllBytes(), java.nio.charset.StandardCharsets.UTF_8);
            var blocks = new ArrayList<Block>();
            var fence = FENCE.matcher(document);
            while (fence.find()) {
                var text = fence.group(2).replaceAll("(?m)^ {" + fence.group(1).length() + "}", "");
                blocks.add(completed(blocks.size() + 1, text));
            }
            return blocks;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static Block completed(int number, String text) throws IOException {
        if (text.contains("apiVersion:")) {
            return new Block(number, true, text);
        }
        var part = (ObjectNode) YAML.readTree(text);
        var field = part.fieldNames().next();
        return new Block(number, false, YAML.writeValueAsString(switch (field) {
            case "resources" -> resource("SwarmAgent", number, with(part, "type", YAML.readTree("optimizer")));
            case "securityContext" -> resource("SwarmCluster", number,
                    with(YAML.createObjectNode().set("agentTemplate", part), "topology", YAML.readTree("mesh")));
            case "replicas" -> YAML.readTree("""
                    apiVersion: apps/v1
                    kind: Deployment
                    metadata: {name: swarm-operator, namespace: swarm-system}
                    spec: {replicas: %s}
                    """.formatted(part.path("replicas")));
            default -> resource("SwarmCluster", number, with(part, "topology", YAML.readTree("mesh")));
        }));
    }

    private static ObjectNode with(ObjectNode spec, String field, JsonNode value) {
        spec.set(field, value);
        return spec;
    }

    private static ObjectNode resource(String kind, int number, ObjectNode spec) {
        var resource = YAML.createObjectNode();
        resource.put("apiVersion", "swarm.claudeflow.io/v1alpha1").put("kind", kind);
        resource.putObject("metadata").put("name", (kind + "-block-" + number).toLowerCase(Locale.ROOT));
        resource.set("spec", spec);
        return resource;
    }
}
