package io.claudeflow.swarm.agent.llm;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.claudeflow.swarm.kit.bus.Json;
import io.claudeflow.swarm.mesh.agent.HeadAndTail;
import io.claudeflow.swarm.mesh.gateway.ModelApi;
import io.claudeflow.swarm.taskjson.conversation.Entry;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class PromptDataTest {
    private static final String TASK = String.join("\n\n", "Combine them.", PromptData.block("tone", "plain"),
            PromptData.block("result of each", ("summary " + "$ü".repeat(746)).repeat(30)), "Answer in JSON.");

    @ParameterizedTest
    @CsvSource({",1000000,30,30", "128000,1000000,30,30", "8192,1000000,6,8", ",30000,15,20"})
    void theModelGetsAllThatFitsAndTheRestIsAWarning(@Nullable Integer context, int longestRequest, int least,
            int most) {
        var world = new World("done");
        world.task = TASK;
        world.context = context;
        world.longestRequest = longestRequest;

        assertEquals("done", world.run());

        var request = world.lastRequest();
        int summaries = request.split("summary", -1).length - 1;
        assertTrue(summaries >= least && summaries <= most, () -> summaries + " summaries");
        assertTrue(
                request.contains("Combine them.") && request.contains("plain") && request.contains("Answer in JSON."));
        assertEquals(summaries < 30, world.warnings.toString().contains("do not fit its context"));
    }

    @Test
    void aPromptIsShortenedToWhatCanBeStored() {
        var prompt = new Entry.Prompt(ModelApi.CHAT, "system", TASK, null);

        assertEquals(prompt, PromptData.storable(prompt, 100_000));
        assertEquals(19_000, HeadAndTail.length(Json.write(PromptData.storable(prompt, 20_000))), 1_000);
    }
}
