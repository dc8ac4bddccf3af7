package io.claudeflow.swarm.operator;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.claudeflow.swarm.api.v1alpha1.SwarmTask;
import io.claudeflow.swarm.api.v1alpha1.task.SwarmTaskSpec;
import io.claudeflow.swarm.api.v1alpha1.task.SwarmTaskStatus;
import io.claudeflow.swarm.kit.kube.KubernetesClients;
import io.claudeflow.swarm.operator.shared.identity.Owner;
import io.fabric8.kubernetes.api.model.SecretBuilder;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Builds and changes SwarmTasks. Fields are written as the inside of a YAML map, such as {@code task: date, sandbox: true}. */
public final class TestTasks {
    private TestTasks() {}

    /** A later group of fields replaces the fields of the same names in an earlier one. */
    public static ObjectNode fields(String... groups) {
        var all = KubernetesClients.JSON.unmarshal("{}", ObjectNode.class);
        for (var group : groups) {
            all.setAll(KubernetesClients.JSON.unmarshal("fields: {" + group + "}", ObjectNode.class)
                    .withObjectProperty("fields"));
        }
        return all;
    }

    public static SwarmTaskSpec spec(String... groups) {
        return KubernetesClients.JSON.convertValue(fields(groups), SwarmTaskSpec.class);
    }

    public static SwarmTaskStatus status(String... groups) {
        return KubernetesClients.JSON.convertValue(fields(groups), SwarmTaskStatus.class);
    }

    /** Merges the fields into the stored task, and returns it. */
    public static SwarmTask patch(TestSwarm swarm, SwarmTask task, String fields) {
        return swarm.client.resources(SwarmTask.class)
                .inNamespace(swarm.namespace)
                .withName(task.getMetadata().getName())
                .patch(PatchContext.of(PatchType.JSON_MERGE), fields(fields).toString());
    }

    /** Replaces the status of the stored task, and returns the task. */
    public static SwarmTask setStatus(TestSwarm swarm, SwarmTask task, String fields) {
        var present = swarm.now(task);
        present.setStatus(status(fields));
        return swarm.client.resource(present).updateStatus();
    }

    /** Returns the stored tasks that the template has created, in the order of their names. */
    public static List<SwarmTask> runsOf(TestSwarm swarm, SwarmTask template) {
        return swarm.client.resources(SwarmTask.class)
                .inNamespace(swarm.namespace)
                .list()
                .getItems()
                .stream()
                .filter(run -> Owner.controls(template, run))
                .toList();
    }

    /** Creates or replaces a Secret. */
    public static void secret(TestSwarm swarm, String name, Map<String, String> keys) {
        var secret = new SecretBuilder().withNewMetadata().withName(name).withNamespace(swarm.namespace).endMetadata();
        keys.forEach((key, value) -> secret.addToData(key, Base64.getEncoder().encodeToString(value.getBytes(UTF_8))));
        swarm.client.resource(secret.build()).serverSideApply();
    }

    public static void assertContains(String words, @Nullable String text) {
        assertTrue(text != null && text.contains(words), () -> "expected '" + words + "' in: " + text);
    }
}
