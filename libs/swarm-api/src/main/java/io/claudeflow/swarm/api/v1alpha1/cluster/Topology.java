package io.claudeflow.swarm.api.v1alpha1.cluster;

import com.fasterxml.jackson.annotation.JsonValue;
import io.claudeflow.swarm.api.v1alpha1.schema.EnumWords;

/** Which agents may talk to each other. This also determines which ones assign work, vote and learn together. */
public enum Topology {
    MESH,
    HIERARCHICAL,
    RING,
    STAR;

    @JsonValue
    public String word() {
        return EnumWords.lower(this);
    }
}
