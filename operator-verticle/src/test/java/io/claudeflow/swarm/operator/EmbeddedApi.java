package io.claudeflow.swarm.operator;

import io.claudeflow.swarm.api.v1alpha1.Crds;
import io.claudeflow.swarm.local.api.ApiServer;
import io.claudeflow.swarm.local.api.ApiServerConfig;
import io.claudeflow.swarm.local.api.Credentials;
import io.claudeflow.swarm.local.pki.CertificateAuthority;
import io.fabric8.kubernetes.api.model.NamespaceBuilder;
import io.fabric8.kubernetes.client.Config;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientBuilder;
import io.vertx.core.Vertx;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * The embedded Kubernetes API with the definitions of the four kinds, without controllers. One instance for all tests of the JVM. Fabric8's
 * mock server has no server-side apply and needs Vert.x 4.
 */
final class EmbeddedApi {
    private static final KubernetesClient CLIENT = start();
    private static final AtomicInteger NAMESPACES = new AtomicInteger();

    private EmbeddedApi() {}

    private static KubernetesClient start() {
        try {
            var server = ApiServer
                    .start(Vertx.vertx(),
                            ApiServerConfig.local(0, null,
                                    Credentials.create(CertificateAuthority.create("test"), List.of())))
                    .await(20, TimeUnit.SECONDS);
            var client = new KubernetesClientBuilder()
                    .withConfig(Config.fromKubeconfig(server.kubeconfig("test").yaml()))
                    .build();
            // On a busy machine the client repeats a slow request, so it must not fail if the definition exists.
            Crds.PLURALS.forEach(plural -> client.resource(Crds.yaml(plural)).serverSideApply());
            return client;
        } catch (TimeoutException e) {
            throw new IllegalStateException("the embedded API did not start", e);
        }
    }

    static KubernetesClient client() {
        return CLIENT;
    }

    /** Creates a namespace for a test. */
    static String namespace() {
        var name = "test-" + NAMESPACES.incrementAndGet();
        CLIENT.resource(new NamespaceBuilder().withNewMetadata().withName(name).endMetadata().build()).create();
        return name;
    }
}
