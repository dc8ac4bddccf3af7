package io.claudeflow.swarm.agent.llm;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.claudeflow.swarm.agent.Fixtures;
import io.claudeflow.swarm.mesh.gateway.AgentModel;
import io.claudeflow.swarm.mesh.gateway.ModelApi;
import io.claudeflow.swarm.taskjson.conversation.Entry;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.NullSource;
import org.junit.jupiter.params.provider.ValueSource;

class PromptsTest {
    private static Entry.Prompt prompt(@Nullable String pattern, int repetition, String task,
            Map<String, String> data) {
        var model = Fixtures.agentModel(new AgentModel.Choice("p", null, ModelApi.CHAT, null, List.of()), null, null,
                List.of(),
                pattern);
        return Prompts.of(Prompts.repeated(model, repetition), "coder", task, data, null, Prompts.Work.ON_CODE);
    }

    @ParameterizedTest
    @NullSource
    @ValueSource(strings = {"convergent", "divergent", "lateral", "systems", "critical"})
    void eachRepetitionGetsAnotherPatternAndNeverTheAgentsOwn(@Nullable String own) {
        var systems = IntStream.range(0, 12)
                .mapToObj(count -> prompt(own, count, "Fix it.", Map.of()).system())
                .toList();

        assertEquals(own == null ? 6 : 5, systems.stream().limit(6).distinct().count());
        assertEquals(5, systems.stream().limit(5).distinct().count());
        assertEquals(0, systems.lastIndexOf(systems.getFirst()));
    }

    @Test
    void aRetryContinuesAlthoughThePatternAndTheEarlierCandidatesDiffer() {
        var conversation = Conversation
                .unstored(prompt(null, 1, "Fix it.", Map.of(PromptData.EARLIER_CANDIDATES, "one")));
        var other = Map.of(PromptData.EARLIER_CANDIDATES, "two", "result of baseline", "failed");

        assertTrue(conversation.hasPrompt(prompt(null, 2, "Fix it.", other), true));
        assertTrue(conversation.hasPrompt(prompt(null, 0, "Fix it.", Map.of()), true));
        assertFalse(conversation.hasPrompt(prompt(null, 1, "Fix that.", other), true));
    }
}
