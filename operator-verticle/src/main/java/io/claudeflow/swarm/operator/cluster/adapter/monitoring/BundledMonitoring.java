package io.claudeflow.swarm.operator.cluster.adapter.monitoring;

import io.claudeflow.swarm.api.v1alpha1.SwarmCluster;
import io.claudeflow.swarm.kit.bus.Json;
import io.claudeflow.swarm.spec.monitoring.Dashboards;
import io.claudeflow.swarm.spec.monitoring.SwarmRules;
import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.fabric8.kubernetes.client.dsl.Resource;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import java.net.HttpURLConnection;
import java.util.Collections;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Fills the ConfigMaps that the bundled Prometheus and Grafana mount. Whoever installs these creates the ConfigMaps empty. Each swarm has
 * a file of its own, so swarms and operators do not get in each other's way. Blocks.
 */
public final class BundledMonitoring {
    public static final String NAMESPACE = "monitoring";
    public static final String RULES = "swarm-rules";

    private static final String DASHBOARDS = "swarm-dashboards";

    private BundledMonitoring() {}

    /**
     * Writes or removes the rules of a swarm, and returns whether that Prometheus is installed.
     *
     * @param rules null: the swarm has none
     */
    static boolean write(KubernetesClient client, SwarmCluster cluster, @Nullable SwarmRules rules) {
        var name = cluster.getMetadata().getNamespace() + "_" + cluster.getMetadata().getName() + ".yaml";
        // JSON is YAML, and is never folded.
        var file = Collections.<String, @Nullable String>singletonMap(name,
                rules == null ? null : rules.file().toString());
        boolean installed = merge(client, RULES, file);
        if (installed && rules != null) {
            var _ = merge(client, DASHBOARDS, new HashMap<String, @Nullable String>(Dashboards.general()));
        }
        return installed;
    }

    /** @param files a null value removes that file */
    private static boolean merge(KubernetesClient client, String name, Map<String, @Nullable String> files) {
        var resource = client.configMaps().inNamespace(NAMESPACE).withName(name);
        var present = read(resource);
        if (present == null) {
            return false;
        }
        var changes = Json.MAPPER.createObjectNode();
        files.forEach((file, text) -> {
            if (!Objects.equals(present.getData().get(file), text)) {
                changes.put(file, text);
            }
        });
        if (!changes.isEmpty()) {
            resource.patch(PatchContext.of(PatchType.JSON_MERGE), "{\"data\":" + changes + "}");
        }
        return true;
    }

    /** An operator for one namespace may read it only where the bundled Prometheus is installed. */
    private static @Nullable ConfigMap read(Resource<ConfigMap> resource) {
        try {
            return resource.get();
        } catch (KubernetesClientException e) {
            if (e.getCode() == HttpURLConnection.HTTP_FORBIDDEN) {
                return null;
            }
            throw e;
        }
    }
}
