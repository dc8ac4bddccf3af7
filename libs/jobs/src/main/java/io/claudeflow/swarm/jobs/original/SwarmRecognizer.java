package io.claudeflow.swarm.jobs.original;

import com.fasterxml.jackson.databind.JsonNode;
import io.claudeflow.swarm.api.v1alpha1.cluster.NeuralSpec;
import io.claudeflow.swarm.client.connection.SwarmConnection;
import io.claudeflow.swarm.client.service.NeuralClient;
import io.claudeflow.swarm.documents.DocumentImage;
import io.claudeflow.swarm.documents.page.RecognizedText;
import io.claudeflow.swarm.kit.bus.Json;
import io.claudeflow.swarm.kit.error.SwarmException;
import io.claudeflow.swarm.mesh.memory.StoredRecognition;
import io.claudeflow.swarm.spec.RecognitionModels;
import java.io.IOException;
import java.util.Optional;

/** Asks the memory and the neural service with the person's token. */
record SwarmRecognizer(SwarmConnection swarm) implements Recognizer {
    /** The memory checks the task in the path only for agents. */
    private static final String ANY_TASK = "review";

    @Override
    public Optional<RecognizedText> kept(DocumentImage image) throws IOException, InterruptedException {
        try {
            var neural = Json.MAPPER.convertValue(swarm.cluster().json().path("spec").get("neural"), NeuralSpec.class);
            var path = StoredRecognition.path(ANY_TASK, RecognitionModels.digest(neural).orElse(""), image.identity());
            return Optional.of(read(swarm.get("memory", path)));
        } catch (SwarmException | IllegalArgumentException absentOrDamaged) {
            return Optional.empty();
        }
    }

    @Override
    public RecognizedText recognize(DocumentImage image) throws IOException, InterruptedException {
        var picture = image.render(() -> true);
        return read(swarm.on(() -> new NeuralClient(swarm.client("neural")).recognize(picture), "neural"));
    }

    private static RecognizedText read(JsonNode recognition) {
        return Json.read(recognition.toString(), RecognizedText.class);
    }
}
