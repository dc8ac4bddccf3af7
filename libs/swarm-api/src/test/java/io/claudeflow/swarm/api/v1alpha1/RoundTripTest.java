package io.claudeflow.swarm.api.v1alpha1;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import io.fabric8.kubernetes.api.model.ObjectMetaBuilder;
import io.fabric8.kubernetes.client.utils.KubernetesSerialization;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;

/** The Java types keep everything that the schemas allow. */
class RoundTripTest {
    private final KubernetesSerialization serialization = new KubernetesSerialization();

    @TestFactory
    Stream<DynamicTest> noFieldIsLost() {
        return Stream.concat(YamlFolder.ofKinds("valid").stream(), YamlFolder.files(YamlFolder.EXAMPLES).stream())
                .map(file -> DynamicTest.dynamicTest(file.toString(), () -> roundTrip(file)));
    }

    @Test
    void onlyATaskIsReadWithoutItsManagedFields() {
        var json = "{\"metadata\": {\"name\": \"a\", \"managedFields\": [{\"manager\": \"kubectl\"}]}}";
        assertEquals(1, serialization.unmarshal(json, SwarmAgent.class).getMetadata().getManagedFields().size());
        assertEquals(new ObjectMetaBuilder().withName("a").build(),
                serialization.unmarshal(json, SwarmTask.class).getMetadata());
    }

    private void roundTrip(Path file) {
        var resources = YamlFolder.resources(file, serialization);
        assertFalse(resources.isEmpty(), "no resource in " + file);
        for (var resource : resources) {
            var type = YamlFolder.KINDS.get(resource.getKind());
            if (type != null) {
                Map<?, ?> before = serialization.unmarshal(serialization.asJson(resource), Map.class);
                Map<?, ?> after = serialization.convertValue(serialization.convertValue(resource, type), Map.class);
                assertEquals(List.of(), YamlFolder.missing("", before, after));
            }
        }
    }
}
