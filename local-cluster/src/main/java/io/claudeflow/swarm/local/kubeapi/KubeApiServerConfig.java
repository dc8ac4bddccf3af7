package io.claudeflow.swarm.local.kubeapi;

import io.claudeflow.swarm.kit.process.SearchPath;
import java.nio.file.Path;
import java.time.Duration;

/**
 * Configuration of a real API server.
 *
 * @param programs     where etcd and kube-apiserver are searched
 * @param path         where system programs are searched
 * @param directory    for data, logs and ports
 * @param kubeconfig   the file for the administrator's kubeconfig
 * @param name         of cluster and context in it
 * @param pki          the folder for the cluster's CA and its certificates
 * @param startTimeout the time until the server must be ready
 */
public record KubeApiServerConfig(SearchPath programs, SearchPath path, Path directory, Path kubeconfig, String name,
        Path pki, Duration startTimeout) {}
