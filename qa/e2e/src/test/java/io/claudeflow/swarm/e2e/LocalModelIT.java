package io.claudeflow.swarm.e2e;

import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import org.awaitility.Awaitility;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A real model on llama-server, which {@code need_local_model} of .ci/programs provides. The model is small, so no prose is asserted. */
@Tag("thorough")
@OnSharedSwarm
class LocalModelIT {
    private static final String SPEC = "topology: mesh\nreplicas: 1\nhiveMind: {replicas: 1}\nagentTemplate: {llm: {model: '%s', options: {temperature: 0, max_tokens: 200}}}";

    @Test
    void aRealModelCallsAToolAndGivesAnAnswerThatFits(LocalSwarm swarm) {
        var model = System.getenv("SWARM_TEST_GGUF");
        assumeTrue(model != null, "SWARM_TEST_GGUF names no model: llama.cpp or huggingface.co is not available");
        try (var llm = new LlmSwarm(swarm, "local-model").apply(SPEC.formatted(model + ".misspelt"))) {
            Awaitility.await()
                    .untilAsserted(() -> assertTrue(LlmSwarm.condition(llm.cluster(), "LlmReady")
                            .path("message")
                            .asText()
                            .startsWith("Cannot download"), llm.cluster()::toString));
            llm.apply(SPEC.formatted(model)).ready();
            var status = llm.run("real",
                    "executor: llm, tools: [shell], answer: {type: object, required: [number], properties: {number: {type: integer}}}",
                    "Run the command `expr 1234 + 4321` in the shell, and report the number that it prints.");
            assertTrue(LlmSwarm.result(status).matches("\\{.*\"number\":-?\\d+.*"), status::toString);
            assertTrue(status.at("/usage/calls").asInt() >= 2 && status.at("/usage/outputTokens").asInt() > 0,
                    status::toString);
            var log = llm.command("task logs real");
            assertTrue(log.contains("model calls shell"), log);
            System.out.println(log + status.path("usage"));
        }
    }
}
