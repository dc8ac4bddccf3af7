package io.claudeflow.swarm.e2e;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.nio.file.Path;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Whose console gets a document. It needs a real API server, because the embedded one knows no roles. */
@Tag("thorough")
class ConsoleRightsIT {
    private static final String PEOPLE = """
            k() { kubectl -n team "$@"; }
            k create role reader --verb get,list,watch --resource pods,services,configmaps,swarmclusters,swarmagents,swarmtasks
            k create role tokens --verb create --resource serviceaccounts/token --resource-name llm-user
            for person in colleague viewer; do
              k create serviceaccount $person
              k create rolebinding $person-reader --role reader --serviceaccount team:$person
              cp "$KUBECONFIG" $person.kubeconfig
              kubectl --kubeconfig $person.kubeconfig config set-credentials $person --token "$(k create token $person)"
              kubectl --kubeconfig $person.kubeconfig config set-context --current --user $person
            done
            k create rolebinding colleague-tokens --role tokens --serviceaccount team:colleague
            """;

    @Test
    void onlyAPersonWhoMayReadTheTaskAndUseTheMemoryGetsItsDocuments(@TempDir Path folder) throws IOException {
        assumeTrue(Place.realBinaries().isPresent(), "KUBEBUILDER_ASSETS names no API server (CONTRIBUTING.md)");
        try (var provider = new ScriptedProvider();
                var local = new LocalSwarm(Place.realest(), folder.resolve("data"))
                        .up("examples/minimal-cluster.yaml")) {
            var shell = new Terminal(local::bash).in(folder.toString());
            shell.ok("mkdir in");
            new DrawnDocument("Birch Bakery", "Total||47.60").writePdf(folder.resolve("in/a.pdf"));
            var swarm = new LlmSwarm(local, "team");
            ConsoleDocumentsIT.start(swarm, provider);
            var task = ConsoleDocumentsIT.extract(swarm, shell);
            shell.ok(PEOPLE);
            var all = "for part in '' /picture /words /original; do status \"$(of tasks/" + task
                    + " \"$part\" in/a.pdf)&page=1\"; done";

            try (var viewer = SignedInConsole.start(local, folder.resolve("viewer.kubeconfig"), "team", folder)) {
                assertEquals("403 403 403 403", viewer.terminal().value(all));
            }
            try (var colleague = SignedInConsole.start(local, folder.resolve("colleague.kubeconfig"), "team", folder)) {
                assertEquals("200 200 200 200", colleague.terminal().value(all), "another person has submitted it");

                shell.ok("kubectl -n team delete rolebinding colleague-reader");

                Awaitility.await("the API server has seen the deletion")
                        .until(() -> shell
                                .run("kubectl --kubeconfig colleague.kubeconfig -n team get swarmtask " + task)
                                .content()
                                .contains("Forbidden"));
                assertEquals("403 403 403 403", colleague.terminal().value(all),
                        "the console has the page in its cache");
            }
        }
    }
}
