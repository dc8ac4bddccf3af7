package io.claudeflow.swarm.neural.adapter.onnx;

import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.claudeflow.swarm.kit.error.SwarmException;
import org.junit.jupiter.api.Test;

class OnnxEngineTest {
    @Test
    void withoutCudaItDoesNotFallBackToTheProcessor() {
        var refusal = assertThrows(SwarmException.class, new OnnxEngine(true)::check);

        assertTrue(String.valueOf(refusal.getMessage()).startsWith("spec.neural.acceleration is gpu"),
                refusal::toString);
    }
}
