package io.claudeflow.swarm.e2e;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The README's example of agents that agree, with a scripted provider in place of the local model. */
@Tag("thorough")
class JuryIT {
    private static final String CLUSTER = "examples/jury-cluster.yaml";

    @Test
    void theAgentsAgreeAlthoughTheLeaderIsKilled(@TempDir Path folder) throws IOException {
        var commands = ShellBlock.under("README.md", "Agents that agree, and survive a crash").lines().toList();
        assertEquals("swarm up --detach --swarm jury --isolation process -f " + CLUSTER, commands.getFirst());
        try (var provider = new ScriptedProvider();
                var swarm = new LocalSwarm(new Place("embedded", "process"), folder.resolve("data"))) {
            provider.model = turn -> turn.outputs().isEmpty()
                    ? ScriptedProvider.call("shell", Map.of("command", "sleep 15; factor 1000003"))
                    : "SAY {\"prime\": " + turn.outputs().getFirst().contains("1000003: 1000003") + "}";
            var manifest = Files.readString(LocalSwarm.REPOSITORY.resolve(CLUSTER))
                    .replace("llm: {}", "llm: " + provider.llm())
                    + "---\n{apiVersion: v1, kind: Secret, metadata: {name: llm-key}, stringData: {apiKey: "
                    + ScriptedProvider.KEY + "}}";
            swarm.up(Files.writeString(folder.resolve("jury.yaml"), manifest).toString());
            // The second line sets KUBECONFIG, as the test has done.
            var printed = swarm.bash(String.join("\n", commands.subList(2, commands.size()))).ok().out();
            assertTrue(printed.contains("So it is Selected, {\"prime\":true}"),
                    () -> printed + provider.served.stream().map(ScriptedProvider.Turn::outputs).toList());
            assertEquals(6, provider.served.size(), "no call of the model is repeated");
            var restarts = swarm.kubectl("get", "pods", "-l", "component=hivemind", "-o", "jsonpath={..restartCount}")
                    .ok()
                    .out();
            assertTrue(restarts.contains("1"), restarts);
        }
    }
}
