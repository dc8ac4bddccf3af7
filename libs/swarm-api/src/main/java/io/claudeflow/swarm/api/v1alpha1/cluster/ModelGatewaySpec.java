package io.claudeflow.swarm.api.v1alpha1.cluster;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.generator.annotation.Max;
import io.fabric8.generator.annotation.Min;
import org.jspecify.annotations.Nullable;

/** The service through which agents call language models and MCP servers. */
@JsonIgnoreProperties(ignoreUnknown = true)
@JsonInclude(JsonInclude.Include.NON_NULL)
public record ModelGatewaySpec(
        @JsonPropertyDescription("Number of its pods. Default: neural.replicas. Without both, it starts with 1, and kubectl scale or an HPA may change that.") //
        @Min(1) @Max(64) @Nullable Integer replicas) {}
