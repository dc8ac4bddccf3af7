package io.claudeflow.swarm.e2e;

import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfEnvironmentVariable;
import org.junit.jupiter.api.io.TempDir;

/** A real S3 server with a private CA behind a real proxy. {@code need_company_network} of .ci/programs installs them. */
@Tag("thorough")
@EnabledIfEnvironmentVariable(named = "SWARM_TEST_COMPANY_NETWORK", matches = ".+")
class CompanyNetworkIT {
    @Test
    void aModelIsFetchedAndABackupAndArtifactsAreWrittenWithASessionToken(@TempDir Path folder) {
        try (var swarm = new LocalSwarm(new Place("embedded", "thread"), folder.resolve("data"))
                .up("examples/minimal-cluster.yaml")) {
            var answer = swarm
                    .bash("""
                            root=$PWD && cd "$(mktemp -d)"
                            . "$root/qa/e2e/src/test/resources/company-network.sh"
                            s3 team/patterns.onnx -T "$(find "$root/neural-service/src/main" -name pattern-v1.onnx)"
                            kubectl create namespace company
                            kubectl config set-context --current --namespace company
                            kubectl create configmap company-ca --from-file ca.crt
                            kubectl create secret generic s3 --from-file keys
                            kubectl create secret generic proxy --from-literal url="$proxy"
                            kubectl apply -f - <<END
                            apiVersion: swarm.claudeflow.io/v1alpha1
                            kind: SwarmCluster
                            metadata: {name: company}
                            spec:
                              topology: mesh
                              replicas: 1
                              network: {trustedCa: {configMap: company-ca}}
                              pods:
                                env: [{name: HTTPS_PROXY, valueFrom: {secretKeyRef: {name: proxy, key: url}}}]
                              neural:
                                storage: &s3 {endpoint: "$s3", secretRef: {name: s3}}
                                models: [{name: from-s3, type: pattern-recognition, path: "s3://team/patterns.onnx"}]
                              hiveMind: {replicas: 1, backupEnabled: true, backup: {path: "s3://team/backups", storage: *s3}}
                              memory: {}
                              artifacts: {path: "s3://team/artifacts", storage: *s3}
                            END
                            for condition in Ready NeuralReady; do
                              kubectl wait --for=condition=$condition swarmcluster/company --timeout=60s || { kubectl describe swarmcluster; exit 1; }
                            done
                            swarm model show from-s3
                            swarm backup create
                            swarm task submit --wait --artifact report.txt - <<<'echo done > report.txt'
                            s3 team | grep -o '<Key>[^<]*'
                            """)
                    .ok();

            for (var expected : List.of("FP32[-1, 48]", "<Key>backups/company/company/",
                    "<Key>artifacts/company/company/")) {
                assertTrue(answer.out().contains(expected), answer::toString);
            }
        }
    }
}
