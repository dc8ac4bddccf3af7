package io.claudeflow.swarm.api.v1alpha1;

import io.fabric8.kubeapitest.KubeAPIServer;
import io.fabric8.kubeapitest.KubeAPIServerConfigBuilder;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.condition.EnabledIfEnvironmentVariable;

/** The definitions on the kube-apiserver that the other tests use. */
@EnabledIfEnvironmentVariable(named = "KUBE_API_TEST_DIR", matches = ".+", //
        disabledReason = "needs a real kube-apiserver: set KUBE_API_TEST_DIR to a folder that holds etcd,"
                + " kube-apiserver and kubectl in k8s/<version>-<platform>")
@Tag("kube")
class CrdsIT extends CrdsContract {
    @BeforeAll
    static void startServer() {
        start(new KubeAPIServer(KubeAPIServerConfigBuilder.anAPIServerConfig().withOfflineMode(true).build()));
    }

    @AfterAll
    static void stopServer() {
        stop();
    }
}
