package io.claudeflow.swarm.e2e;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The example of agents that agree in docs/reference/decisions.md, with a scripted provider in place of the local model. */
@Tag("thorough")
class JuryIT {
    private static final String CLUSTER = "examples/jury-cluster.yaml";

    @Test
    void theAgentsAgreeAlthoughTheLeaderIsKilled(@TempDir Path folder) throws IOException {
        var commands = ShellBlock.under("docs/reference/decisions.md", "Agents that agree, and survive a crash")
                .lines()
                .toList();
        assertEquals("swarm up --detach --swarm jury --isolation process -f " + CLUSTER, commands.getFirst());
        try (var provider = new ScriptedProvider();
                var swarm = new LocalSwarm(new Place("embedded", "process"), folder.resolve("data"))) {
            provider.model = _ -> {
                // The model is still thinking when the leader is killed, and answers once that replica has restarted.
                Awaitility.await()
                        .until(() -> swarm
                                .kubectl("get", "pods", "-l", "component=hivemind", "-o", "jsonpath={..restartCount}")
                                .out()
                                .contains("1"));
                return "SAY {\"prime\": false}";
            };
            var manifest = Files.readString(LocalSwarm.REPOSITORY.resolve(CLUSTER))
                    .replace("llm: {}", "llm: " + provider.llm())
                    + "---\n{apiVersion: v1, kind: Secret, metadata: {name: llm-key}, stringData: {apiKey: "
                    + ScriptedProvider.KEY + "}}";
            swarm.up(Files.writeString(folder.resolve("jury.yaml"), manifest).toString());
            // The second line sets KUBECONFIG, as the test has done.
            var printed = swarm.bash(String.join("\n", commands.subList(2, commands.size()))).ok().out();
            assertTrue(printed.contains("So it is Selected, {\"prime\":false}"), printed);
        }
    }
}
