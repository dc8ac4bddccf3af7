package io.claudeflow.swarm.operator;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.claudeflow.swarm.kit.config.ConfigException;
import io.claudeflow.swarm.kit.config.Environment;
import io.claudeflow.swarm.kit.release.Release;
import io.claudeflow.swarm.mesh.memory.MemoryBackend;
import io.claudeflow.swarm.operator.cluster.certificate.Issuer;
import io.claudeflow.swarm.operator.shared.identity.Images;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class OperatorSettingsTest {
    private static OperatorSettings read(Map<String, String> variables) {
        return OperatorSettings.of(new Environment(variables, Path.of("/")));
    }

    @Test
    void aClusterOperatorNeedsItsPodAlone() {
        var settings = read(Map.of("OPERATOR_ROLE", "cluster", "POD_NAME", "p", "POD_NAMESPACE", "swarm-system"));
        assertEquals("swarm-operator", settings.lease());
        assertEquals(8_080, settings.monitoringPort());
        assertTrue(settings.images().agent().startsWith("claudeflow/swarm-agent:"));
        assertEquals(null, settings.swarm());
    }

    @Test
    void anIssuerIsAKindAndAName() {
        assertEquals(new Issuer("ClusterIssuer", "cert-manager.io", "company"), Issuer.parse("ClusterIssuer/company"));
        assertEquals(new Issuer("AWSPCAClusterIssuer", "awspca.cert-manager.io", "a.b"),
                Issuer.parse("AWSPCAClusterIssuer.awspca.cert-manager.io/a.b"));
    }

    @Test
    void allProblemsAreToldAtOnce() {
        var problems = assertThrows(ConfigException.class,
                () -> read(Map.of("OPERATOR_ROLE", "mesh", "OPERATOR_LAESE", "x", "OPERATOR_MESH_REPLICAS", "0",
                        "OPERATOR_CERTIFICATE_ISSUER", "company")))
                .problems();
        var text = String.join("\n", problems);
        for (var name : new String[]{"POD_NAME", "POD_NAMESPACE", "SWARM_CLUSTER", "SWARM_CLUSTER_UID",
            "OPERATOR_LAESE", "OPERATOR_MESH_REPLICAS", "OPERATOR_CERTIFICATE_ISSUER"}) {
            assertTrue(text.contains(name), name + " in " + text);
        }
    }

    @Test
    void aRegistryHasAllImagesThatNoVariableNames() throws IOException {
        var images = read(Map.of("OPERATOR_ROLE", "cluster", "POD_NAME", "p", "POD_NAMESPACE", "n", "OPERATOR_REGISTRY",
                "example.com:5000/ai/", "OPERATOR_AGENT_IMAGE", "own/agent:1")).images();

        assertEquals("example.com:5000/ai/swarm-hivemind:" + Release.VERSION, images.hivemind());
        assertEquals("example.com:5000/ai/etcd:v3.6.17", images.memoryServer(MemoryBackend.ETCD));
        assertEquals("own/agent:1", images.agent());
        var release = Images.ofRelease();
        var script = Files.readString(Path.of("../deploy/images.sh"));
        for (var image : List.of(release.llm(), release.memoryServer(MemoryBackend.REDIS),
                release.memoryServer(MemoryBackend.ETCD))) {
            assertTrue(script.contains(image), image + " is not pushed");
        }
    }
}
