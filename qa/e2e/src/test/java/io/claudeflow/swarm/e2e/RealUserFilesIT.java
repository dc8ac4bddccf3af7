package io.claudeflow.swarm.e2e;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Set;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.condition.EnabledIfEnvironmentVariable;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;

/** Runs the suites that share a {@link FilesSwarm} with real pods. */
@EnabledIfEnvironmentVariable(named = RealCluster.KUBECONFIG, matches = ".+", disabledReason = "SWARM_TEST_CLUSTER names no kubeconfig of a real cluster (CONTRIBUTING.md)")
@Isolated("installs the operator")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class RealUserFilesIT {
    private final FilesSwarm files;

    RealUserFilesIT() throws IOException {
        files = new FilesSwarm(RealCluster.host(), RealCluster::bashWithSwarm);
        RealCluster.bash("./deploy/deploy-hivemind-operator.sh").ok();
    }

    @BeforeAll
    void start() {
        files.start();
    }

    @BeforeEach
    void beginTest(@TempDir Path folder) {
        files.beginTest(folder);
    }

    @AfterEach
    void endTest() {
        files.endTest();
    }

    @AfterAll
    void stop() throws IOException {
        files.close();
    }

    @Nested
    class UserFiles extends UserFilesScenarios {
        UserFiles() {
            super(files);
        }
    }

    @Nested
    class Fixes extends FixScenarios {
        Fixes() {
            super(files);
        }
    }

    @Nested
    class Corrections extends CorrectionScenarios {
        Corrections() {
            super(files);
        }
    }

    /** The models are copied to the volume of the service, as for a cluster without the internet. */
    @Nested
    class Photos extends PhotoScenarios {
        Photos() {
            super(files, "/data/recognition", "k exec -i c-neural-0 --");
        }
    }

    @Nested
    class Divisions extends DivisionScenarios {
        Divisions() {
            super(files);
        }
    }

    @Nested
    class Turns extends TurnScenarios {
        Turns() {
            super(files);
        }
    }

    @Nested
    class Proofs extends ProofScenarios {
        Proofs() {
            super(files);
        }
    }

    @Nested
    class Checks extends CheckScenarios {
        Checks() {
            super(files);
        }

        /** The agent's image has no Node.js, so users add it in an image of their own. */
        @Override
        String withPackageManagers() {
            var base = files.terminal
                    .value("k get pods -l component=agent -o 'jsonpath={.items[0].spec.containers[0].image}'");
            files.terminal
                    .ok("""
                            printf 'FROM %1$s\\nUSER root\\nRUN apt-get update && apt-get install -y --no-install-recommends npm\\nUSER 1000\\n' > Dockerfile
                            $CONTAINER_ENGINE build --layers -q -t %1$s-node .; $CONTAINER_ENGINE push -q %1$s-node
                            """
                            .formatted(base));
            return "image: '" + base + "-node'";
        }

        /** The sandbox in a pod has no /tmp. */
        @Override
        String temporaryFolder() {
            return "$TMPDIR";
        }
    }

    @Nested
    class Retries extends RetryScenarios {
        Retries() {
            super(files);
        }
    }

    @Nested
    class Repairs extends RepairScenarios {
        Repairs() {
            super(files);
        }
    }

    @Nested
    class PullRequests extends PullRequestScenarios {
        PullRequests() throws IOException {
            super(files);
        }
    }

    @Nested
    class Issues extends IssueScenarios {
        Issues() throws IOException {
            super(files);
        }
    }

    @Nested
    class Reviews extends ReviewScenarios {
        Reviews() throws IOException {
            super(files);
        }
    }

    @Nested
    class Secrets extends SecretScenarios {
        Secrets() {
            super(RealUserFilesIT.this.files);
        }

        @Override
        boolean isLocal() {
            return false;
        }
    }

    @Nested
    class Models extends ModelScenarios {
        Models() throws IOException {
            super(RealUserFilesIT.this.files);
        }

        @Override
        boolean isLocal() {
            return false;
        }

        /** Only a real cluster has roles. The first account has only its token; the second may also run jobs, but not change the swarm. */
        @Test
        void aUserSelectsModelsButConnectsNone() {
            terminal.ok(
                    """
                            extract admin $CHEAP
                            k create serviceaccount member
                            k create role read --verb get,list,watch --resource swarmclusters,swarmagents,pods,services,configmaps,events
                            k create role submit --verb get,list,watch,create,patch --resource swarmtasks
                            k create role forward --verb get,create --resource pods/portforward
                            k create role token --verb create --resource serviceaccounts/token --resource-name c-user
                            for role in read submit forward token; do k create rolebinding $role --role $role --serviceaccount models:member; done
                            for account in c-user member; do
                              kubectl config view --raw --minify --flatten > $account
                              kubectl --kubeconfig $account config set-credentials $account --token "$(k create token $account)"
                              kubectl --kubeconfig $account config set-context --current --user $account
                            done
                            """);
            var redirect = "k patch swarmcluster c --type merge -p '{\"spec\": {\"languageModels\": [{\"name\": \"x\", \"endpoint\": \"%s\", \"secretRef\": {\"name\": \"%s\"}}]}}'"
                    .formatted(elsewhere.endpoint(), secretOfDefault());
            var connect = "extract member --model strong --endpoint " + elsewhere.endpoint();
            var user = terminal.with("export KUBECONFIG=$PWD/c-user");
            var member = terminal.with("export KUBECONFIG=$PWD/member");

            user.run(redirect).says("forbidden");
            user.run(connect).says("forbidden");
            member.run(redirect).says("forbidden");
            member.run(connect).says("you may not connect it", "Ask somebody who may change the SwarmCluster c");
            member.ok("extract member --model cheap").says("twelve,12");

            assertEquals(Set.of(), elsewhere.keys);
        }
    }

    @Test
    void gitObeysClosedEgress() throws IOException {
        try (var git = new GitServer(files.address, files.folder())) {
            setNetwork("{\"egress\": []}", 10);
            files.terminal
                    .run("task closed \"task: ls, deadline: 15s, inputs: [{git: {url: '" + git.url()
                            + "/shop.git'}}]\"")
                    .says("Failed", "deadline");
        } finally {
            setNetwork("null", 5);
        }
    }

    /** Kubernetes does not say when a network policy is in force, so this waits for some seconds. */
    private void setNetwork(String json, int seconds) {
        files.terminal.ok("k patch swarmcluster files --type merge -p '{\"spec\": {\"network\": %s}}'; sleep %d"
                .formatted(json, seconds));
    }
}
