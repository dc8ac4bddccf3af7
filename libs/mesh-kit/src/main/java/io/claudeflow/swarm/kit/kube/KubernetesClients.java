package io.claudeflow.swarm.kit.kube;

import io.fabric8.kubernetes.client.Config;
import io.fabric8.kubernetes.client.KubernetesClientBuilder;
import io.fabric8.kubernetes.client.http.HttpClient;
import io.fabric8.kubernetes.client.utils.KubernetesSerialization;
import java.util.List;
import java.util.function.Consumer;

/**
 * Creates the clients of the Kubernetes API. All clients of a process share one JSON mapper: each mapper reads Kubernetes' classes anew,
 * which takes a large part of the start of a local swarm.
 */
public final class KubernetesClients {
    /** Objects in one page of a list that may be long, as in client-go: the whole list may take longer than a request is allowed to. */
    public static final long PAGE = 500;
    /** Reads and writes Kubernetes objects. */
    public static final KubernetesSerialization JSON = new KubernetesSerialization();

    private KubernetesClients() {}

    /** Prepares to read these types in the background, for a process that soon reads many of them and has a processor to spare until then. */
    public static void prepare(List<Class<?>> types) {
        Thread.ofPlatform()
                .daemon()
                .name("kubernetes types")
                .start(() -> types.forEach(type -> JSON.unmarshal("{}", type)));
    }

    /** A builder for a client with that configuration. */
    public static KubernetesClientBuilder with(Config config) {
        return with(config, _ -> {});
    }

    /** The same, with further settings of its HTTP client. */
    public static KubernetesClientBuilder with(Config config, Consumer<HttpClient.Builder> settings) {
        return new KubernetesClientBuilder().withConfig(config)
                .withKubernetesSerialization(JSON)
                .withHttpClientBuilderConsumer(http -> settings
                        .accept(http.addOrReplaceInterceptor("http-watch", new HttpWatchInterceptor())));
    }
}
