package io.claudeflow.swarm.e2e;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;

/**
 * Where a swarm runs: which API server, which isolation.
 *
 * @param apiServer {@code embedded} or {@code kube-apiserver}
 * @param isolation {@code thread} or {@code process}
 */
record Place(String apiServer, String isolation) {
    /** The truest API server that this machine has, with all pods in one process. */
    static Place realest() {
        if (realBinaries().isPresent()) {
            return new Place("kube-apiserver", "thread");
        }
        System.err.println("no real kube-apiserver: KUBEBUILDER_ASSETS names no folder with etcd, kube-apiserver and"
                + " kubectl");
        return new Place("embedded", "thread");
    }

    static Optional<Path> realBinaries() {
        return Optional.ofNullable(System.getenv("KUBEBUILDER_ASSETS"))
                .map(Path::of)
                .filter(folder -> Files.isExecutable(folder.resolve("kube-apiserver")));
    }

    /** A real kubectl: that of KUBEBUILDER_ASSETS, else the one on the PATH. */
    static String kubectl() {
        return realBinaries().map(folder -> folder.resolve("kubectl").toString()).orElse("kubectl");
    }

    @Override
    public String toString() {
        return apiServer + ", " + isolation;
    }
}
