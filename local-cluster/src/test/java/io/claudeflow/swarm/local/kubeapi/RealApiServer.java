package io.claudeflow.swarm.local.kubeapi;

import io.claudeflow.swarm.kit.process.SearchPath;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Assumptions;

/** A real kube-apiserver for tests, which are skipped when it is not installed. */
public final class RealApiServer {
    private RealApiServer() {}

    /** The folder with etcd and kube-apiserver. */
    public static Path programs() {
        var assets = System.getenv("KUBEBUILDER_ASSETS");
        Assumptions.assumeTrue(assets != null && !assets.isBlank(),
                "skipped: KUBEBUILDER_ASSETS does not name a folder with etcd and kube-apiserver");
        return Path.of(assets);
    }

    /** The folders with setsid and other system programs. */
    public static SearchPath path() {
        return SearchPath.parse(System.getenv("PATH"));
    }

    /** Starts a server with its data in that folder. */
    public static KubeApiServer start(Path folder) {
        return KubeApiServer.start(config(folder));
    }

    static KubeApiServerConfig config(Path folder) {
        return new KubeApiServerConfig(new SearchPath(List.of(programs())), path(), folder.resolve("kube"),
                folder.resolve("kubeconfig"), "swarm-test", folder.resolve("pki"),
                Duration.ofSeconds(60));
    }
}
