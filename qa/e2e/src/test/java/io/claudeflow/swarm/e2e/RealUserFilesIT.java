package io.claudeflow.swarm.e2e;

import java.io.IOException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfEnvironmentVariable;
import org.junit.jupiter.api.parallel.Isolated;

/** The scenarios with real pods. */
@EnabledIfEnvironmentVariable(named = RealCluster.KUBECONFIG, matches = ".+", disabledReason = "SWARM_TEST_CLUSTER names no kubeconfig of a real cluster (CONTRIBUTING.md)")
@Isolated("installs the operator")
class RealUserFilesIT extends PullRequestScenarios {
    RealUserFilesIT() throws IOException {
        super(RealCluster.host());
        RealCluster.bash("./deploy/deploy-hivemind-operator.sh").ok();
    }

    @Override
    Command.Answer bash(String script) {
        return RealCluster.bashWithSwarm(script);
    }

    @Test
    void gitObeysClosedEgress() throws IOException {
        try (var git = new GitServer(RealCluster.host(), folder)) {
            prints("""
                    trap "k patch swarmcluster files --type merge -p '{\\"spec\\": {\\"network\\": null}}'; sleep 5" EXIT
                    k patch swarmcluster files --type merge -p '{"spec": {"network": {"egress": []}}}'; sleep 10
                    task closed "task: ls, deadline: 15s, inputs: [{git: {url: '%s/shop.git'}}]"
                    """
                    .formatted(git.url()), "Failed", "deadline");
        }
    }

    /** The agent's image has no Node.js, so users add it in an image of their own. */
    @Override
    String withPackageManagers() {
        return "image: '"
                + bash("""
                        set -e; base=$(kubectl -n files get pods -l component=agent -o 'jsonpath={.items[0].spec.containers[0].image}'); cd %s
                        printf 'FROM %%s\\nUSER root\\nRUN apt-get update && apt-get install -y --no-install-recommends npm\\nUSER 1000\\n' "$base" > Dockerfile
                        $CONTAINER_ENGINE build --layers -q -t "$base-node" . >&2; $CONTAINER_ENGINE push -q "$base-node" >&2; printf %%s "$base-node"
                        """
                        .formatted(folder)).ok().out()
                + "'";
    }

    /** The sandbox in a pod has no /tmp. */
    @Override
    String temporaryFolder() {
        return "$TMPDIR";
    }
}
