package io.claudeflow.swarm.api.v1alpha1.cluster;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import org.jspecify.annotations.Nullable;

/** The pods whose scripts get a token for the Kubernetes API. */
@JsonIgnoreProperties(ignoreUnknown = true)
@JsonInclude(JsonInclude.Include.NON_NULL)
public record KubernetesAccessSpec(
        @JsonPropertyDescription("Whether agents get the token of the ServiceAccount <name>-agent. Default false.") //
        @Nullable Boolean agents,
        @JsonPropertyDescription("Whether Jobs get the token of the ServiceAccount <name>-job. Default false.") //
        @Nullable Boolean jobs) {}
