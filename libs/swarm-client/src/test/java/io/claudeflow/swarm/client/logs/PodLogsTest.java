package io.claudeflow.swarm.client.logs;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.claudeflow.swarm.client.kube.KubeObject;
import io.claudeflow.swarm.client.yaml.ManifestReader;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class PodLogsTest {
    @ParameterizedTest
    @CsvSource({"'',redis", "kubectl.kubernetes.io/default-container: supervisor,supervisor",
        "kubectl.kubernetes.io/default-container: gone,redis"})
    void aPodsLogIsThatOfTheContainerThatKubectlTakes(String annotation, String container) {
        var pod = ManifestReader.document("pod", "{metadata: {annotations: {" + annotation
                + "}}, spec: {containers: [{name: redis}, {name: supervisor}]}}");
        assertEquals(container, PodLogs.container(new KubeObject(pod)));
    }

    @Test
    void anInjectedContainerDoesNotTakeThePlaceOfOurs() {
        var pod = ManifestReader.document("pod",
                "{metadata: {labels: {component: job}}, spec: {containers: [{name: a-proxy}, {name: job}]}}");

        assertEquals("job", PodLogs.container(new KubeObject(pod)));
    }
}
