package io.claudeflow.swarm.api.v1alpha1;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.claudeflow.swarm.api.v1alpha1.cluster.SwarmClusterSpec;
import io.claudeflow.swarm.api.v1alpha1.cluster.SwarmClusterStatus;
import io.claudeflow.swarm.api.v1alpha1.task.SwarmTaskSpec;
import io.fabric8.kubeapitest.KubeAPIServer;
import io.fabric8.kubernetes.api.model.Condition;
import io.fabric8.kubernetes.api.model.ConditionBuilder;
import io.fabric8.kubernetes.api.model.GenericKubernetesResource;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.NamespaceBuilder;
import io.fabric8.kubernetes.api.model.ObjectMetaBuilder;
import io.fabric8.kubernetes.api.model.apiextensions.v1.CustomResourceDefinition;
import io.fabric8.kubernetes.api.model.apiextensions.v1.JSONSchemaProps;
import io.fabric8.kubernetes.client.Config;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientBuilder;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.fabric8.kubernetes.client.dsl.FieldValidateable.Validation;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;

/** A real API server accepts the definitions, stores valid resources completely, and rejects others with the messages of the schemas. */
@SuppressWarnings("NullAway.Init")
abstract class CrdsContract {
    private static final String OPERATOR_HA = "operator-ha.yaml";
    private static final AtomicInteger NAMESPACES = new AtomicInteger();

    private static KubeAPIServer server;
    private static KubernetesClient client;

    /** Starts the server of the following tests, and installs the definitions. */
    static void start(KubeAPIServer next) {
        server = next;
        server.start();
        client = new KubernetesClientBuilder().withConfig(Config.fromKubeconfig(server.getKubeConfigYaml())).build();
        for (var crd : Crds.all()) {
            client.resource(crd).fieldValidation(Validation.STRICT).create();
        }
        for (var crd : Crds.all()) {
            client.resource(crd).waitUntilCondition(CrdsContract::established, 20, TimeUnit.SECONDS);
        }
    }

    private static boolean established(CustomResourceDefinition crd) {
        return crd != null && crd.getStatus() != null && crd.getStatus()
                .getConditions()
                .stream()
                .anyMatch(c -> c.getType().equals("Established") && c.getStatus().equals("True"));
    }

    static void stop() {
        if (client != null) {
            client.close();
        }
        if (server != null) {
            server.stop();
        }
    }

    @TestFactory
    Stream<DynamicTest> whatIsValidIsKeptWhole() {
        return YamlFolder.ofKinds("valid")
                .stream()
                .map(file -> DynamicTest.dynamicTest(file.toString(), () -> assertKept(file)));
    }

    @TestFactory
    Stream<DynamicTest> everyExampleIsKeptWhole() {
        return YamlFolder.files(YamlFolder.EXAMPLES)
                .stream()
                .filter(file -> !file.endsWith(OPERATOR_HA))
                .map(file -> DynamicTest.dynamicTest(file.toString(), () -> assertKept(file)));
    }

    @Test
    void theExampleForTheOperatorScalesAnInstalledOne() {
        client.resource(new NamespaceBuilder().withNewMetadata().withName("swarm-system").endMetadata().build())
                .create();
        client.resource(resource("""
                apiVersion: apps/v1
                kind: Deployment
                metadata: {name: swarm-operator, namespace: swarm-system}
                spec:
                  replicas: 1
                  selector: {matchLabels: {component: operator}}
                  template:
                    metadata: {labels: {component: operator}}
                    spec: {containers: [{name: operator, image: operator}]}
                """)).create();

        var scaled = client.resource(resource(YamlFolder.read(YamlFolder.EXAMPLES.resolve(OPERATOR_HA))))
                .forceConflicts()
                .serverSideApply();

        assertEquals(Integer.valueOf(3), scaled.<Integer>get("spec", "replicas"));
    }

    @Test
    void theLargestGraphOfSubtasksIsWithinTheCostOfItsRules() {
        var graph = new StringBuilder("subtasks:\n");
        for (int i = 0; i < 64; i++) {
            var before = IntStream.range(Math.max(0, i - 16), i)
                    .mapToObj(j -> "step-" + j)
                    .collect(Collectors.joining(", "));
            graph.append("- {name: step-").append(i).append(", task: x, dependsOn: [").append(before).append("]}\n");
        }
        var task = new SwarmTask();
        task.setMetadata(new ObjectMetaBuilder().withName("graph").withNamespace(namespace()).build());
        task.setSpec(client.getKubernetesSerialization().unmarshal(graph.toString(), SwarmTaskSpec.class));

        assertEquals(64, client.resource(task).create().getSpec().subtasks().size());
    }

    @Test
    void aCancelledTaskStaysCancelled() {
        var task = new SwarmTask();
        task.setMetadata(new ObjectMetaBuilder().withName("cancelled").withNamespace(namespace()).build());
        task.setSpec(
                client.getKubernetesSerialization().unmarshal("task: sleep 1\ncancel: true", SwarmTaskSpec.class));
        client.resource(task).create();

        var refusal = assertThrows(KubernetesClientException.class, () -> client.resource(task)
                .edit(t -> {
                    t.setSpec(client.getKubernetesSerialization()
                            .unmarshal("task: sleep 1\ncancel: false", SwarmTaskSpec.class));
                    return t;
                }));

        assertSays("spec.cancel: Invalid value: \"boolean\": cancel cannot be taken back", refusal);
    }

    @Test
    void aTaskThatHasBegunKeepsItsSpec() {
        var namespace = namespace();
        var task = "apiVersion: swarm.claudeflow.io/v1alpha1\nkind: SwarmTask\nmetadata: {name: begun}\n%s: ";
        var spec = task.formatted("spec");
        apply(namespace, spec + "{task: echo one}");
        apply(namespace, spec + "{task: echo two, environment: [{name: A}]}");
        client.resource(task.formatted("status") + "{phase: Running, startedAt: '2026-01-02T03:04:05Z'}")
                .inNamespace(namespace)
                .subresource("status")
                .patch(PatchContext.of(PatchType.SERVER_SIDE_APPLY));

        apply(namespace, spec + "{task: echo two, environment: [{name: A}], priority: high}");
        assertSays("a task that has begun keeps its spec", assertThrows(KubernetesClientException.class,
                () -> apply(namespace, spec + "{task: echo three, environment: [{name: A}]}")));
        assertSays("a task that has begun keeps its spec", assertThrows(KubernetesClientException.class,
                () -> apply(namespace, spec + "{task: echo two}")));
    }

    @Test
    void theWidestTaskIsWithinTheCostOfItsRulesAfterItHasBegun() {
        var namespace = namespace();
        var task = "apiVersion: swarm.claudeflow.io/v1alpha1\nkind: SwarmTask\nmetadata: {name: wide}\n%s: ";
        var spec = task.formatted("spec") + "{priority: %s, subtasks: [{name: each, task: x, items: [%s]}]}";
        var items = IntStream.range(0, mostItems()).mapToObj(i -> "file-" + i).collect(Collectors.joining(", "));
        apply(namespace, spec.formatted("low", items));
        client.resource(task.formatted("status") + "{phase: Running, startedAt: '2026-01-02T03:04:05Z'}")
                .inNamespace(namespace)
                .subresource("status")
                .patch(PatchContext.of(PatchType.SERVER_SIDE_APPLY));

        apply(namespace, spec.formatted("high", items));
        assertSays("a task that has begun keeps its spec", assertThrows(KubernetesClientException.class,
                () -> apply(namespace, spec.formatted("high", items + "-changed"))));
    }

    private static int mostItems() {
        var schema = client.apiextensions()
                .v1()
                .customResourceDefinitions()
                .withName(HasMetadata.getFullResourceName(SwarmTask.class))
                .require()
                .getSpec()
                .getVersions()
                .get(0)
                .getSchema()
                .getOpenAPIV3Schema();
        var subtask = property(property(schema, "spec"), "subtasks").getItems().getSchema();
        return Math.toIntExact(property(subtask, "items").getMaxItems());
    }

    private static JSONSchemaProps property(JSONSchemaProps owner, String name) {
        return Objects.requireNonNull(owner.getProperties().get(name), name);
    }

    private static void apply(String namespace, String yaml) {
        client.resource(yaml).inNamespace(namespace).serverSideApply();
    }

    @Test
    void twoOperatorsShareTheConditionsOfACluster() {
        var cluster = new SwarmCluster();
        cluster.setMetadata(new ObjectMetaBuilder().withName("shared").withNamespace(namespace()).build());
        cluster.setSpec(client.getKubernetesSerialization().unmarshal("topology: mesh", SwarmClusterSpec.class));
        client.resource(cluster).create();

        for (var condition : List.of("Ready", "AgentsReady")) {
            var part = new SwarmCluster();
            part.setMetadata(new ObjectMetaBuilder().withName("shared")
                    .withNamespace(cluster.getMetadata().getNamespace())
                    .build());
            part.setStatus(SwarmClusterStatus.ofMesh(null, null,
                    List.of(new ConditionBuilder().withType(condition).withStatus("True").withReason("Test").build())));
            client.resource(part)
                    .subresource("status")
                    .patch(new PatchContext.Builder()
                            .withPatchType(PatchType.SERVER_SIDE_APPLY)
                            .withFieldManager(condition)
                            .build());
        }

        assertEquals(List.of("Ready", "AgentsReady"), client.resource(cluster)
                .get()
                .getStatus()
                .conditions()
                .stream()
                .map(Condition::getType)
                .toList());
    }

    @Test
    void scaleWritesTheReplicasOfACluster() {
        var cluster = new SwarmCluster();
        cluster.setMetadata(new ObjectMetaBuilder().withName("scaled").withNamespace(namespace()).build());
        cluster.setSpec(
                client.getKubernetesSerialization().unmarshal("topology: mesh\nreplicas: 1", SwarmClusterSpec.class));
        client.resource(cluster).create();

        client.resource(cluster).scale(5);

        assertEquals(5, client.resource(cluster).get().getSpec().replicas());
    }

    @TestFactory
    Stream<DynamicTest> whatIsInvalidIsRefusedWithItsSentence() {
        return YamlFolder.ofKinds("invalid")
                .stream()
                .map(file -> DynamicTest.dynamicTest(file.toString(), () -> assertRefused(file)));
    }

    private static void assertKept(Path file) {
        var namespace = namespace();
        for (var resource : YamlFolder.resources(file, client.getKubernetesSerialization())) {
            var kept = create(namespace, resource);
            assertEquals(List.of(), YamlFolder.missing("spec", resource.get("spec"), kept.get("spec")));
        }
    }

    private static void assertRefused(Path file) {
        var namespace = namespace();
        var resource = YamlFolder.resources(file, client.getKubernetesSerialization()).get(0);
        var refusal = assertThrows(KubernetesClientException.class, () -> create(namespace, resource));
        assertSays(YamlFolder.expected(file), refusal);
    }

    private static void assertSays(String sentence, KubernetesClientException refusal) {
        var message = String.valueOf(refusal.getMessage());
        assertTrue(message.contains(sentence), message);
    }

    private static GenericKubernetesResource resource(String yaml) {
        return client.getKubernetesSerialization().unmarshal(yaml, GenericKubernetesResource.class);
    }

    private static String namespace() {
        var name = "yaml-" + NAMESPACES.incrementAndGet();
        client.resource(new NamespaceBuilder().withNewMetadata().withName(name).endMetadata().build()).create();
        return name;
    }

    private static GenericKubernetesResource create(String namespace, GenericKubernetesResource resource) {
        return client.resource(resource).inNamespace(namespace).fieldValidation(Validation.STRICT).create();
    }
}
