package io.claudeflow.swarm.jobs.models;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.claudeflow.swarm.kit.error.SwarmException;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ModelChoiceTest {
    @Test
    void aKeyBelongsToTheProviderAndNotToTheNameOfTheModel() {
        assertEquals(
                new ModelChoice("https://openrouter.ai/api/v1", "anthropic/claude", "chat", null, "OPENROUTER_API_KEY"),
                ModelChoice.of("openrouter/anthropic/claude", null, null, Map.of()));
        assertEquals(new ModelChoice("http://own/v1", "openai/gpt-oss", null, null, null),
                ModelChoice.of("openai/gpt-oss", "http://own/v1", null, Map.of("OPENAI_API_KEY", "k")));
    }

    @ParameterizedTest
    @CsvSource({"gpt,, PROVIDER/MODEL", "anthropic/,, PROVIDER/MODEL",
        "gemini/flash, OPENAI_API_KEY, not a key for gemini", "openai/gpt, sk-123, not the key itself",
        "openai/gpt,, OPENAI_BASE_URL names another server"})
    void aChoiceThatCouldMisdirectAKeyIsRefused(String name, @Nullable String variable, String words) {
        var error = assertThrows(SwarmException.class, () -> ModelChoice.of(name, null, variable,
                Map.of("OPENAI_API_KEY", "k", "OPENAI_BASE_URL", "http://own/v1")));
        assertTrue(String.valueOf(error.getMessage()).contains(words), error::toString);
    }
}
