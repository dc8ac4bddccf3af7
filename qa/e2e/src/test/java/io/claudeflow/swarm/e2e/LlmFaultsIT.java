package io.claudeflow.swarm.e2e;

import static io.claudeflow.swarm.e2e.ScriptedProvider.call;
import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** kill -9 of the agent, the leader, the model gateway and the neural service, while the model answers and while a tool runs. */
@Tag("thorough")
class LlmFaultsIT {
    @Test
    void aConversationOutlivesItsAgentAndTheNeuralService(@TempDir Path folder) throws IOException {
        crashInTurn(folder, 1, "agent-tool", "neural-model");
    }

    @Test
    void onlyTheCallInFlightIsPaidTwiceAndNoToolRunsTwice(@TempDir Path folder) throws IOException {
        crashInTurn(folder, 3, "agent-model", "agent-tool", "leader-model", "leader-tool", "model-gateway-model",
                "model-gateway-tool");
    }

    /** @param crashes each names the victim, and whether it dies during a call of the model or of a tool */
    private static void crashInTurn(Path folder, int replicas, String... crashes) throws IOException {
        try (var provider = new ScriptedProvider();
                var swarm = new LocalSwarm(new Place("embedded", "process"), folder.resolve("data")).up()) {
            var llm = new LlmSwarm(swarm, "default")
                    .apply("topology: mesh\nreplicas: 1\nhiveMind: {replicas: " + replicas
                            + "}\nmemory: {replication: 1}\nagentTemplate: {llm: "
                            + provider.llm() + "}")
                    .ready();
            for (var name : crashes) {
                llm.ready();
                Awaitility.await("all replicas").until(() -> MeshPods.of(swarm, "component=hivemind").ready());
                crash(llm, provider, name.substring(0, name.lastIndexOf('-')), name.endsWith("-tool"),
                        Files.createDirectory(folder.resolve(name)));
            }
        }
    }

    private static void crash(LlmSwarm llm, ScriptedProvider provider, String victim, boolean inTool, Path folder)
            throws IOException {
        var name = folder.getFileName().toString();
        var killed = folder.resolve("killed");
        provider.served.clear();
        provider.model = turn -> {
            if (!inTool && turn.outputs().size() == 1) {
                Awaitility.await().until(() -> Files.exists(killed));
            }
            return ScriptedProvider.followPrompt(turn);
        };
        var effect = "cd " + folder + "; seq 5000; echo %s >> effects";
        llm.create(LlmSwarm.task(name, "executor: llm, tools: [shell], sandbox: false", String.join("\n",
                call("shell", Map.of("command", effect.formatted("a"))),
                call("shell",
                        Map.of("command",
                                effect.formatted("b") + "; touch running; until [ -e killed ]; do sleep 0.1; done")),
                call("shell", Map.of("command", effect.formatted("c"))), "SAY done")));
        Awaitility.await(name)
                .until(() -> inTool ? Files.exists(folder.resolve("running")) : provider.served.size() == 2);
        (victim.equals("leader")
                ? MeshPods.of(llm.swarm(), "component=hivemind").named(llm.cluster().at("/mesh/leader").asText())
                : MeshPods.of(llm.swarm(), "component=" + victim).pods().getFirst()).kill();
        Files.createFile(killed);
        assertEquals("done", LlmSwarm.result(llm.ended(name)));
        assertEquals(List.of("a", "b", "c"), Files.readAllLines(folder.resolve("effects")), name);
        assertEquals(inTool || victim.matches("leader|neural") ? 4 : 5, provider.served.size(), name);
        assertEquals(inTool && victim.equals("agent"),
                provider.served.getLast().outputs().get(1).contains("unknown whether"), name);
        System.out.println(name + ": " + provider.served.size() + " calls, " + llm.status(name).path("usage"));
    }
}
