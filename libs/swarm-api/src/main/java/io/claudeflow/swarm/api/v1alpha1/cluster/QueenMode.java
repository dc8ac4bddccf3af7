package io.claudeflow.swarm.api.v1alpha1.cluster;

import com.fasterxml.jackson.annotation.JsonValue;
import io.claudeflow.swarm.api.v1alpha1.schema.EnumWords;

/** Whether the queen decides alone, or all voters do. */
public enum QueenMode {
    CENTRALIZED,
    DISTRIBUTED;

    @JsonValue
    public String word() {
        return EnumWords.lower(this);
    }
}
