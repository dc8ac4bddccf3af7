package io.claudeflow.swarm.agent.recognition;

import io.claudeflow.swarm.mesh.neural.Recognition;
import io.claudeflow.swarm.mesh.neural.RecognitionApi;
import io.vertx.core.Future;

/** Port: the text recognition of the neural service. Any thread. */
@FunctionalInterface
public interface TextRecognizer {
    /**
     * Makes one attempt. It fails with Unavailable if the service is away, with Exhausted if it is busy, with Indeterminate if its answer was lost or
     * late, and otherwise with the service's own code, such as those of {@link RecognitionApi}.
     */
    Future<Recognition> recognize(byte[] picture);
}
