package io.claudeflow.swarm.e2e;

import java.io.IOException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfEnvironmentVariable;
import org.junit.jupiter.api.parallel.Isolated;

/** The scenarios with real pods. */
@EnabledIfEnvironmentVariable(named = RealCluster.KUBECONFIG, matches = ".+", disabledReason = "SWARM_TEST_CLUSTER names no kubeconfig of a real cluster (CONTRIBUTING.md)")
@Isolated("installs the operator")
class RealClientsIT extends DocumentScenarios {
    RealClientsIT() throws IOException {
        super(RealCluster.provider());
        RealCluster.bash("./deploy/deploy-hivemind-operator.sh").ok();
    }

    @Override
    Command.Answer bash(String script) {
        return RealCluster.bashWithSwarm(script);
    }

    @Test
    void aPodFindsItsSwarmWithTheDocumentedRights() {
        prints("""
                { printf 'apiVersion: rbac.authorization.k8s.io/v1\\nkind: Role\\nmetadata: {name: program}\\n'
                  grep -A 3 ^rules: "$repository/docs/python.md" | sed s/research-swarm/clients/; } | k apply -f -
                k create rolebinding program --role program --serviceaccount clients:default
                k run program --image "$(k get pods -l component=agent -o 'jsonpath={.items[0].spec.containers[0].image}')" --command sleep 300
                k wait --for=condition=Ready pod/program --timeout=2m
                tar -c libraries | k exec -i program -- tar -xC /tmp
                k exec program -- env PYTHONPATH=/tmp/libraries python3 -c 'import swarm_client; print(swarm_client.Swarm().run("expr 4700 + 11"))'
                k delete pod program --now
                """,
                "4711");
    }

    @Override
    int rows() {
        return 2_000;
    }
}
