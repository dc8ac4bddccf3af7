package io.claudeflow.swarm.e2e;

import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.condition.EnabledIfEnvironmentVariable;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;

/** Runs the suites that share a {@link ClientsSwarm} with real pods. */
@EnabledIfEnvironmentVariable(named = RealCluster.KUBECONFIG, matches = ".+", disabledReason = "SWARM_TEST_CLUSTER names no kubeconfig of a real cluster (CONTRIBUTING.md)")
@Isolated("installs the operator")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class RealClientsIT {
    private final ClientsSwarm clients;

    RealClientsIT() throws IOException {
        clients = new ClientsSwarm(RealCluster.provider(), RealCluster::bashWithSwarm);
        RealCluster.bash("./deploy/deploy-hivemind-operator.sh").ok();
    }

    @BeforeAll
    void start(@TempDir Path folder) {
        clients.start(folder);
    }

    @BeforeEach
    void beginTest() {
        clients.beginTest();
    }

    /** Without a folder, the inputs give way in the memory. */
    @Test
    void jobsOutliveTheirInputs(@TempDir Path folder) {
        new CleanUpScenario(clients.provider, RealCluster::bashWithSwarm, folder).run();
    }

    @AfterAll
    void stop() {
        clients.close();
    }

    @Test
    void aTableIsLargerThanTheMemory(@TempDir Path folder) {
        new LargeTableScenario(clients.provider, RealCluster::bashWithSwarm, folder).run();
    }

    @Nested
    class Scans extends ScanScenarios {
        Scans() {
            super(clients);
        }
    }

    @Nested
    class Sources extends SourceScenarios {
        Sources() {
            super(clients);
        }
    }

    @Nested
    class Clients extends ClientScenarios {
        Clients() {
            super(clients);
        }
    }

    @Nested
    class Jobs extends JobScenarios {
        Jobs() {
            super(clients);
        }
    }

    @Nested
    class Tables extends TableScenarios {
        Tables() {
            super(clients);
        }
    }

    @Nested
    class Extract extends ExtractScenarios {
        Extract() {
            super(clients);
        }
    }

    @Nested
    class Documents extends DocumentScenarios {
        Documents() {
            super(clients);
        }

        @Override
        int rows() {
            return 2_000;
        }
    }

    @Test
    void aPodFindsItsSwarmWithTheDocumentedRights() {
        clients.terminal
                .ok("""
                        { printf 'apiVersion: rbac.authorization.k8s.io/v1\\nkind: Role\\nmetadata: {name: program}\\n'
                          grep -A 3 ^rules: "$repository/docs/guides/python.md" | sed s/research-swarm/clients/; } | k apply -f -
                        k create rolebinding program --role program --serviceaccount clients:default
                        k run program --image "$(k get pods -l component=agent -o 'jsonpath={.items[0].spec.containers[0].image}')" --command sleep 300
                        k wait --for=condition=Ready pod/program --timeout=2m
                        tar -c libraries | k exec -i program -- tar -xC /tmp
                        """);
        clients.terminal
                .stdout("""
                        k exec program -- env PYTHONPATH=/tmp/libraries python3 -c 'import swarm_client; print(swarm_client.Swarm().run("expr 4700 + 11"))'
                        """)
                .says("4711");
        clients.terminal.ok("k delete pod program --now");
    }
}
