package io.claudeflow.swarm.operator;

import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.claudeflow.swarm.api.v1alpha1.SwarmCluster;
import io.claudeflow.swarm.operator.shared.identity.OperatorVariables;
import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.GenericKubernetesResource;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.NamespaceBuilder;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfEnvironmentVariable;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;

/** A swarm's rules and dashboards on a real API server: without a Prometheus, with its operator's kind, and with the bundled one. */
@EnabledIfEnvironmentVariable(named = KubeFixture.VARIABLE, matches = ".+", disabledReason = KubeFixture.SKIPPED)
@Tag("kube")
@Isolated("the operators of other tests would write rules too")
class MonitoringObjectsIT {
    private static final String SWARM = "research-swarm";

    private final KubeFixture kube = KubeFixture.get();
    private final String namespace = kube.namespace();
    private final List<HasMetadata> installed = new ArrayList<>();

    @AfterEach
    void uninstall() {
        installed.forEach(object -> kube.admin.resource(object).delete());
    }

    @Test
    void theObjectsFollowTheSpec(@TempDir Path folder) throws Exception {
        try (var _ = kube.operatorOf(folder, namespace, OperatorVariables.MONITORING_LABELS, "release=stack")) {
            kube.example("hivemind-cluster.yaml", namespace);
            awaitCondition("False NoPrometheus .*--with-monitoring.*");
            assertEquals("1", dashboards().getMetadata().getLabels().get("grafana_dashboard"));
            assertEquals(2, dashboards().getData().size());

            installed
                    .addAll(kube.apply(Path.of("src/test/resources/prometheusrules.monitoring.coreos.com.yaml"), null));
            kube.admin.resource(new NamespaceBuilder().withNewMetadata().withName("monitoring").endMetadata().build())
                    .serverSideApply();
            installed.addAll(kube.apply(Path.of("../k8s/monitoring/stack.yaml"), null));
            await().until(() -> kube.admin.getApiResources("monitoring.coreos.com/v1") != null);
            patch("{'alertRules': [{'name': 'good', 'expression': 'up == 0'}, {'name': 'bad', 'expression': 'rate('}]}");
            awaitCondition("False InvalidMonitoring spec.monitoring.alertRules.bad. is left out: .*");
            assertEquals("stack", rule().getMetadata().getLabels().get("release"));
            assertEquals("up{namespace=\"" + namespace + "\",swarm=\"" + SWARM + "\"} == 0",
                    rule().get("spec", "groups", 1, "rules", 0, "expr"));
            assertTrue(bundled().getOrDefault(namespace + "_" + SWARM + ".yaml", "").contains("\"good\""));

            patch("{'alertRules': null, 'metricsPort': 7443}");
            awaitCondition("False InvalidMonitoring .*7443 is a port of the swarm's services.*");
            patch("{'metricsPort': 9100}");
            awaitCondition("True RulesWritten .*swarm-rules and PrometheusRule research-swarm-alerts.*");
            var sets = kube.admin.apps().statefulSets().inNamespace(namespace).list().getItems().toString();
            assertTrue(sets.contains("containerPort=9100") && !sets.contains("9090"), sets);

            patch("{'enabled': false}");
            awaitCondition("");
            assertNull(rule());
            assertNull(dashboards());
            assertEquals(Map.of(), bundled());
        }
    }

    private void patch(String monitoring) {
        kube.admin.resources(SwarmCluster.class)
                .inNamespace(namespace)
                .withName(SWARM)
                .patch(PatchContext.of(PatchType.JSON_MERGE),
                        ("{'spec': {'monitoring': " + monitoring + "}}").replace('\'', '"'));
    }

    private void awaitCondition(String pattern) {
        await().ignoreExceptionsInstanceOf(NullPointerException.class).untilAsserted(() -> {
            var condition = kube.admin.resources(SwarmCluster.class)
                    .inNamespace(namespace)
                    .withName(SWARM)
                    .get()
                    .getStatus()
                    .conditions()
                    .stream()
                    .filter(one -> one.getType().equals("MonitoringReady"))
                    .map(one -> one.getStatus() + " " + one.getReason() + " " + one.getMessage())
                    .collect(Collectors.joining());
            assertTrue(condition.matches(pattern), condition);
        });
    }

    private GenericKubernetesResource rule() {
        return kube.admin.genericKubernetesResources("monitoring.coreos.com/v1", "PrometheusRule")
                .inNamespace(namespace)
                .withName(SWARM + "-alerts")
                .get();
    }

    private ConfigMap dashboards() {
        return kube.admin.configMaps().inNamespace(namespace).withName(SWARM + "-dashboards").get();
    }

    private Map<String, String> bundled() {
        return kube.admin.configMaps().inNamespace("monitoring").withName("swarm-rules").get().getData();
    }
}
