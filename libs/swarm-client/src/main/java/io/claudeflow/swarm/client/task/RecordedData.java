package io.claudeflow.swarm.client.task;

import com.fasterxml.jackson.databind.JsonNode;
import io.claudeflow.swarm.mesh.hivemind.DataPiece;

/** How much data of one kind a task has produced, as its status says. It is zero if that is unknown. */
public record RecordedData(long pieces, long bytes) {
    public static RecordedData of(JsonNode status, DataPiece.Kind kind) {
        return status.path("data")
                .valueStream()
                .filter(total -> total.path("kind").asText().equalsIgnoreCase(kind.name()))
                .findFirst()
                .map(total -> new RecordedData(total.path("pieces").asLong(), total.path("bytes").asLong()))
                .orElse(new RecordedData(0, 0));
    }
}
