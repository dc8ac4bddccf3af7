package io.claudeflow.swarm.api.v1alpha1.cluster;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.generator.annotation.Pattern;
import io.fabric8.generator.annotation.Size;
import io.fabric8.kubernetes.api.model.Quantity;
import org.jspecify.annotations.Nullable;

/** Where the files that tasks produce are kept instead of the shared memory. */
@JsonIgnoreProperties(ignoreUnknown = true)
@JsonInclude(JsonInclude.Include.NON_NULL)
public record ArtifactsSpec(
        @JsonPropertyDescription("Keeps them in S3, below s3://bucket/prefix/NAMESPACE/NAME, without a limit.") //
        @Size(max = 512) @Pattern("^s3://[a-z0-9][a-z0-9.-]*(/[^\\s]*)?$") @Nullable String path,
        @JsonPropertyDescription("The S3 service of the path. Default: Amazon S3 in us-east-1, without credentials.") //
        NeuralSpec.@Nullable StorageSpec storage,
        @JsonPropertyDescription("Limit of the folder in which a local swarm keeps them, for example 50Gi. Default 10Gi. Other swarms have no folder.") //
        @Nullable Quantity size) {}
