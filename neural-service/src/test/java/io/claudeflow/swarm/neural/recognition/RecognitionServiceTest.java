package io.claudeflow.swarm.neural.recognition;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.claudeflow.swarm.mesh.neural.DeclaredModel;
import io.claudeflow.swarm.neural.work.Deadline;
import org.junit.jupiter.api.Test;

class RecognitionServiceTest {
    private static long millisToWait(String path) {
        return RecognitionService.millisToWait(DeclaredModel.of("reader", "text-recognition", path),
                new Deadline(Deadline.MAX_TIMEOUT));
    }

    @Test
    void onlyADownloadEndsARequestEarly() {
        assertEquals(5_000, millisToWait("hf://owner/reader/inference.onnx"));
        assertEquals(Deadline.MAX_TIMEOUT.toMillis(), millisToWait("/models/reader/inference.onnx"));
    }
}
