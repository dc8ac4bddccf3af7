package io.claudeflow.swarm.memory.adapter.codec;

import io.claudeflow.swarm.kit.bus.Json;
import io.claudeflow.swarm.memory.entry.Value;
import io.claudeflow.swarm.memory.knowledge.Finding;
import io.claudeflow.swarm.memory.knowledge.FindingCodec;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import org.jspecify.annotations.Nullable;

/** A finding as JSON, with the names of its record's components. A later format has to keep these readable. */
public final class FindingJson implements FindingCodec {
    private static final String TYPE = "application/json";

    @Override
    public Value write(Finding finding) {
        return new Value(TYPE, Json.write(finding).getBytes(StandardCharsets.UTF_8));
    }

    @Override
    public @Nullable Finding read(Value value) {
        try {
            return Json.MAPPER.readValue(value.bytes(), Finding.class);
        } catch (IOException e) {
            return null;
        }
    }
}
