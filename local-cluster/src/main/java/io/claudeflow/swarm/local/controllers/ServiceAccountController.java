package io.claudeflow.swarm.local.controllers;

import io.claudeflow.swarm.local.watch.Informers;
import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.ConfigMapBuilder;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.Namespace;
import io.fabric8.kubernetes.api.model.ServiceAccount;
import io.fabric8.kubernetes.api.model.ServiceAccountBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.util.Map;
import java.util.function.Consumer;

/**
 * Creates, in each namespace, the ServiceAccount {@code default} and the ConfigMap {@code kube-root-ca.crt} with the API server's CA
 * certificate. The API server admits no pod without them.
 */
final class ServiceAccountController {
    private static final String ACCOUNT = "default";
    private static final String ROOT_CA = "kube-root-ca.crt";
    private static final String FILE = "ca.crt";

    private final KubernetesClient client;
    private final String authority;
    private final WorkQueue<String> queue;

    /** @param authority the API server's CA certificate in PEM */
    ServiceAccountController(KubernetesClient client, Informers informers, WorkQueues queues, String authority) {
        this.client = client;
        this.authority = authority;
        this.queue = queues.create("service-accounts", 4, this::reconcile);
        informers.onChange(Namespace.class, namespace -> queue.add(namespace.getMetadata().getName()));
        informers.onChange(ServiceAccount.class, named(ACCOUNT));
        informers.onChange(ConfigMap.class, named(ROOT_CA));
    }

    private <T extends HasMetadata> Consumer<T> named(String name) {
        return object -> {
            if (object.getMetadata().getName().equals(name)) {
                queue.add(object.getMetadata().getNamespace());
            }
        };
    }

    private void reconcile(String name) {
        var namespace = client.namespaces().withName(name).get();
        if (namespace == null || namespace.getMetadata().getDeletionTimestamp() != null) {
            return;
        }
        if (client.serviceAccounts().inNamespace(name).withName(ACCOUNT).get() == null) {
            ApiWrites.unlessThere(() -> client.serviceAccounts()
                    .inNamespace(name)
                    .resource(new ServiceAccountBuilder().withNewMetadata().withName(ACCOUNT).endMetadata().build())
                    .create());
        }
        var wanted = Map.of(FILE, authority);
        var present = client.configMaps().inNamespace(name).withName(ROOT_CA).get();
        if (present == null) {
            var map = new ConfigMapBuilder().withNewMetadata().withName(ROOT_CA).endMetadata().withData(wanted).build();
            ApiWrites.unlessThere(() -> client.configMaps().inNamespace(name).resource(map).create());
        } else if (!wanted.equals(present.getData())) {
            present.setData(wanted);
            client.configMaps().inNamespace(name).resource(present).update();
        }
    }
}
