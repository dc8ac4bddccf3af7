package io.claudeflow.swarm.operator;

import static org.awaitility.Awaitility.await;

import io.claudeflow.swarm.api.v1alpha1.Crds;
import io.claudeflow.swarm.api.v1alpha1.SwarmAgent;
import io.claudeflow.swarm.api.v1alpha1.SwarmCluster;
import io.claudeflow.swarm.api.v1alpha1.SwarmMemory;
import io.claudeflow.swarm.api.v1alpha1.SwarmTask;
import io.claudeflow.swarm.kit.config.Environment;
import io.claudeflow.swarm.mesh.environment.MeshVariables;
import io.claudeflow.swarm.operator.shared.adapter.kube.ApiServer;
import io.claudeflow.swarm.operator.shared.identity.OperatorVariables;
import io.fabric8.kubeapitest.KubeAPIServer;
import io.fabric8.kubeapitest.KubeAPIServerConfigBuilder;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.NamespaceBuilder;
import io.fabric8.kubernetes.api.model.ServiceAccount;
import io.fabric8.kubernetes.api.model.authentication.TokenRequestBuilder;
import io.fabric8.kubernetes.client.Config;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientBuilder;
import io.vertx.core.Vertx;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.Nullable;

/**
 * A real kube-apiserver with RBAC, the CustomResourceDefinitions and the operator's own manifests, without controllers and kubelet. One
 * instance for all tests of the JVM.
 */
final class KubeFixture {
    static final String VARIABLE = "KUBE_API_TEST_DIR";
    static final String SKIPPED = "needs a real kube-apiserver: set KUBE_API_TEST_DIR to a folder that holds etcd,"
            + " kube-apiserver and kubectl in k8s/<version>-<platform>";

    /** The variables that the manifests give to the cluster operator. */
    static final Map<String, String> CLUSTER_OPERATOR = Map.of(OperatorVariables.ROLE, "cluster",
            OperatorVariables.MESH_LEASE_ROLE, "swarm-mesh-operator-lease");

    /** Audit log of all requests by ServiceAccounts, one line of JSON each. */
    static final Path AUDIT = audit();

    private static final AtomicInteger NAMESPACES = new AtomicInteger();
    private static @Nullable KubeFixture one;

    final KubernetesClient admin;
    private final Config config;

    private KubeFixture(Config config) {
        this.config = config;
        this.admin = new KubernetesClientBuilder().withConfig(config).build();
    }

    private static Path audit() {
        try {
            var file = Files.createTempFile("audit", ".log");
            file.toFile().deleteOnExit();
            return file;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    static synchronized KubeFixture get() {
        var started = one;
        if (started == null) {
            started = start();
            one = started;
        }
        return started;
    }

    private static KubeFixture start() {
        var server = new KubeAPIServer(KubeAPIServerConfigBuilder.anAPIServerConfig()
                .withOfflineMode(true)
                .withApiServerFlag("--enable-admission-plugins", "OwnerReferencesPermissionEnforcement")
                .withApiServerFlag("--audit-policy-file",
                        Path.of("src/test/resources/audit-policy.yaml").toAbsolutePath().toString())
                .withApiServerFlag("--audit-log-path", AUDIT.toString())
                .build());
        server.start();
        Runtime.getRuntime().addShutdownHook(new Thread(server::stop));
        var fixture = new KubeFixture(Config.fromKubeconfig(server.getKubeConfigYaml()));
        Crds.PLURALS.forEach(plural -> fixture.admin.resource(Crds.yaml(plural)).create());
        await().ignoreExceptions().until(() -> {
            fixture.admin.resources(SwarmCluster.class).inAnyNamespace().list();
            fixture.admin.resources(SwarmAgent.class).inAnyNamespace().list();
            fixture.admin.resources(SwarmTask.class).inAnyNamespace().list();
            fixture.admin.resources(SwarmMemory.class).inAnyNamespace().list();
            return true;
        });
        for (var file : List.of("00-namespace.yaml", "10-access.yaml", "20-operator.yaml")) {
            fixture.apply(Path.of("../k8s/kustomize/base", file), null);
        }
        return fixture;
    }

    /** Creates a namespace for a test. */
    String namespace() {
        var name = "test-" + NAMESPACES.incrementAndGet();
        admin.resource(new NamespaceBuilder().withNewMetadata().withName(name).endMetadata().build()).create();
        return name;
    }

    /** Applies every document of a file, like kubectl apply. */
    List<HasMetadata> apply(Path file, @Nullable String namespace) {
        try (var in = Files.newInputStream(file)) {
            var items = admin.load(in).items();
            items.forEach(item -> {
                var resource = namespace == null ? admin.resource(item) : admin.resource(item).inNamespace(namespace);
                resource.serverSideApply();
            });
            return items;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    List<HasMetadata> example(String name, String namespace) {
        return apply(Path.of("../examples", name), namespace);
    }

    /** Writes the status that the Deployment would have with that many ready pods. */
    void runs(String namespace, String deployment, int ready) {
        var its = admin.apps().deployments().inNamespace(namespace).withName(deployment);
        await().until(() -> its.get() != null);
        its.editStatus(there -> there.edit()
                .withNewStatus()
                .withReplicas(1)
                .withReadyReplicas(ready)
                .withAvailableReplicas(ready)
                .endStatus()
                .build());
    }

    /** Reports the only pod of a StatefulSet as ready. */
    void runsSet(String namespace, String name) {
        var its = admin.apps().statefulSets().inNamespace(namespace).withName(name);
        await().until(() -> its.get() != null);
        its.editStatus(there -> there.edit().withNewStatus().withReplicas(1).withReadyReplicas(1).endStatus().build());
    }

    /** What the kubelet provides to a pod with that ServiceAccount: environment, token, CA. */
    Environment pod(Path mountRoot, String pod, String namespace, String account, Map<String, String> variables) {
        try {
            var folder = Files.createDirectories(mountRoot.resolve(ApiServer.ACCOUNT.substring(1)));
            Files.writeString(folder.resolve("token"), token(namespace, account));
            Files.writeString(folder.resolve("namespace"), namespace);
            Files.copy(Path.of(System.getenv(VARIABLE), "apiserver.crt"), folder.resolve("ca.crt"));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        var all = new HashMap<>(variables);
        var server = URI.create(config.getMasterUrl());
        all.put(ApiServer.HOST, server.getHost());
        all.put(ApiServer.PORT, String.valueOf(server.getPort()));
        all.put(MeshVariables.POD_NAME, pod);
        all.put(MeshVariables.POD_NAMESPACE, namespace);
        all.put(MeshVariables.POD_IP, "127.0.0.1");
        all.put(MeshVariables.MONITORING_PORT, "0");
        return new Environment(all, mountRoot);
    }

    /** Starts an operator as a pod with that ServiceAccount. */
    OperatorVerticle start(Path folder, Vertx vertx, String pod, String namespace, String account,
            Map<String, String> variables) throws Exception {
        var environment = pod(Files.createTempDirectory(folder, pod), pod, namespace, account, variables);
        var operator = new OperatorVerticle(environment);
        vertx.deployVerticle(operator).await();
        return operator;
    }

    /** Starts a cluster operator that does not see the swarms that other tests have left. */
    OperatorVerticle startForNamespace(Path folder, Vertx vertx, String namespace, Map<String, String> settings)
            throws Exception {
        var variables = new HashMap<>(CLUSTER_OPERATOR);
        variables.putAll(Map.of(OperatorVariables.NAMESPACE, namespace, OperatorVariables.LEASE, namespace));
        variables.putAll(settings);
        return start(folder, vertx, "swarm-operator-1", "swarm-system", "swarm-operator", variables);
    }

    /** Starts a cluster operator for that namespace only, with one more setting. Closing stops it. */
    AutoCloseable operatorOf(Path folder, String namespace, String setting, String value) throws Exception {
        var vertx = Vertx.vertx();
        var operator = startForNamespace(folder, vertx, namespace, Map.of(setting, value));
        return () -> {
            stop(operator);
            vertx.close().await();
        };
    }

    static void stop(OperatorVerticle operator) {
        operator.shutdown(Duration.ofSeconds(10)).await();
    }

    private String token(String namespace, String account) {
        ServiceAccount its = admin.serviceAccounts().inNamespace(namespace).withName(account).get();
        var request = new TokenRequestBuilder().withNewSpec().withExpirationSeconds(3_600L).endSpec().build();
        return admin.serviceAccounts()
                .inNamespace(namespace)
                .withName(its.getMetadata().getName())
                .tokenRequest(request)
                .getStatus()
                .getToken();
    }
}
