package io.claudeflow.swarm.api.v1alpha1.task;

import com.fasterxml.jackson.annotation.JsonValue;
import io.claudeflow.swarm.api.v1alpha1.schema.EnumWords;

/** How the parts of a task are carried out. */
public enum Strategy {
    PARALLEL,
    SEQUENTIAL,
    ADAPTIVE,
    CONSENSUS;

    @JsonValue
    public String word() {
        return EnumWords.lower(this);
    }
}
