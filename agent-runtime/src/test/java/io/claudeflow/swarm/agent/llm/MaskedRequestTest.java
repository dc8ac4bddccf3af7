package io.claudeflow.swarm.agent.llm;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.claudeflow.swarm.kit.text.SecretMask;
import java.util.List;
import org.junit.jupiter.api.Test;

class MaskedRequestTest {
    private static final SecretMask MASK = SecretMask.ofValues(
            List.of(new SecretMask.Value("", "dummy&value"), new SecretMask.Value("", "assistant")));

    @Test
    void aSecretIsMaskedHoweverTheClientHasEscapedIt() {
        assertEquals("{\"messages\":[{\"content\":[{\"text\":\"KEY=***\"}]}]}",
                MaskedRequest.of("{\"messages\": [{\"content\": [{\"text\": \"KEY=dummy\\u0026value\"}]}]}", MASK));
    }

    @Test
    void theWordsOfTheProtocolStay() {
        var body = "{\"messages\": [{\"role\": \"assistant\", \"content\": \"Yes.\"}]}";

        assertEquals(body, MaskedRequest.of(body, MASK));
    }
}
