package io.claudeflow.swarm.api.v1alpha1.cluster;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.generator.annotation.Max;
import io.fabric8.generator.annotation.Min;
import io.fabric8.generator.annotation.Pattern;
import io.fabric8.generator.annotation.Size;
import io.fabric8.kubernetes.api.model.Quantity;
import org.jspecify.annotations.Nullable;

/** Where backups are kept, and how many. */
@JsonIgnoreProperties(ignoreUnknown = true)
@JsonInclude(JsonInclude.Include.NON_NULL)
public record BackupSpec(
        @JsonPropertyDescription("Size of the backup volume, for example 50Gi. It outlives the SwarmCluster. Default 10Gi.") //
        @Nullable Quantity size,
        @JsonPropertyDescription("How many of the newest scheduled backups are kept, beside one for each day of the last week."
                + " Default 6.") //
        @Min(1) @Max(1000) @Nullable Integer keep,
        @JsonPropertyDescription("Keeps the backups in S3 instead of on the volume, below s3://bucket/prefix/NAMESPACE/NAME.") //
        @Size(max = 512) @Pattern("^s3://[a-z0-9][a-z0-9.-]*(/[^\\s]*)?$") @Nullable String path,
        @JsonPropertyDescription("The S3 service of the path. Default: Amazon S3 in us-east-1, without credentials.") //
        NeuralSpec.@Nullable StorageSpec storage) {}
