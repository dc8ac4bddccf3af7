package io.claudeflow.swarm.local.kubelet;

import io.claudeflow.swarm.kit.process.SearchPath;
import io.fabric8.kubernetes.client.Config;
import java.nio.file.Path;
import java.util.Map;

/**
 * Configuration of a kubelet.
 *
 * @param nodeName      the name of its node
 * @param dataDirectory for pods, logs, addresses and the hosts file
 * @param volumes       the folder for the directories of PersistentVolumes
 * @param pki           the folder with the cluster's CA ({@code ca.crt}, {@code ca.key})
 * @param client        administrator access to the API server
 * @param isolation     how pods are isolated from each other
 * @param images        how to start each image, by repository
 * @param java          how to start a JVM, for {@link Isolation#PROCESS}
 */
public record KubeletConfig(String nodeName, Path dataDirectory, Path volumes, Path pki, Config client,
        Isolation isolation,
        Map<String, Image> images, JavaCommand java) {
    public KubeletConfig {
        dataDirectory = dataDirectory.toAbsolutePath();
        images = Map.copyOf(images);
    }

    /**
     * How to start a JVM.
     *
     * @param executable the java program
     * @param classpath  in the format of {@code -cp}
     * @param path       the PATH of the processes, on which setsid is searched too
     */
    public record JavaCommand(Path executable, String classpath, SearchPath path) {}
}
