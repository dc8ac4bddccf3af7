package io.claudeflow.swarm.local;

import io.claudeflow.swarm.kit.process.SearchPath;
import io.claudeflow.swarm.local.kubelet.Image;
import io.claudeflow.swarm.local.kubelet.Isolation;
import io.claudeflow.swarm.local.kubelet.KubeletConfig.JavaCommand;
import io.fabric8.kubernetes.client.Config;
import java.nio.file.Path;
import java.util.Map;
import java.util.function.Consumer;

/**
 * Configuration of a local cluster.
 *
 * @param name          of cluster and context in the kubeconfig
 * @param dataDirectory for everything that is kept: kubeconfig, journal, volumes, logs, certificates
 * @param apiServer     the kind of API server
 * @param programs      where etcd and kube-apiserver are searched, for {@link ApiServerKind#KUBE_APISERVER}
 * @param isolation     how pods are isolated from each other
 * @param images        how to start each image, by repository
 * @param java          how to start JVMs and other programs
 * @param beforePods    called with the administrator's client configuration when the API server answers, before any pod starts
 */
public record LocalClusterConfig(String name, Path dataDirectory, ApiServerKind apiServer, SearchPath programs,
        Isolation isolation, Map<String, Image> images, JavaCommand java, Consumer<Config> beforePods) {
    public LocalClusterConfig {
        dataDirectory = dataDirectory.toAbsolutePath().normalize();
        images = Map.copyOf(images);
    }

    public enum ApiServerKind {
        /** The embedded one, in this JVM. */
        EMBEDDED,
        /** A real etcd and kube-apiserver as child processes. */
        KUBE_APISERVER
    }
}
