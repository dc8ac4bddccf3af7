package io.claudeflow.swarm.api.v1alpha1.cluster;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.generator.annotation.Pattern;
import io.fabric8.generator.annotation.Required;
import io.fabric8.generator.annotation.Size;
import org.jspecify.annotations.Nullable;

/** Where the files that tasks produce are kept instead of the shared memory. */
@JsonIgnoreProperties(ignoreUnknown = true)
@JsonInclude(JsonInclude.Include.NON_NULL)
public record ArtifactsSpec(
        @JsonPropertyDescription("Keeps them in S3, below s3://bucket/prefix/NAMESPACE/NAME, without a limit.") //
        @Required @Size(max = 512) @Pattern("^s3://[a-z0-9][a-z0-9.-]*(/[^\\s]*)?$") String path,
        @JsonPropertyDescription("The S3 service of the path. Default: Amazon S3 in us-east-1, without credentials.") //
        NeuralSpec.@Nullable StorageSpec storage) {}
