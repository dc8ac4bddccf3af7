package io.claudeflow.swarm.api.v1alpha1.cluster;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import com.fasterxml.jackson.annotation.JsonValue;
import io.claudeflow.swarm.api.v1alpha1.pod.SecretRef;
import io.claudeflow.swarm.api.v1alpha1.schema.Absent;
import io.claudeflow.swarm.api.v1alpha1.schema.EnumWords;
import io.claudeflow.swarm.api.v1alpha1.schema.Patterns;
import io.fabric8.generator.annotation.Max;
import io.fabric8.generator.annotation.Min;
import io.fabric8.generator.annotation.Pattern;
import io.fabric8.generator.annotation.Required;
import io.fabric8.generator.annotation.Size;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Inference and training of models. */
@JsonIgnoreProperties(ignoreUnknown = true)
@JsonInclude(JsonInclude.Include.NON_EMPTY)
public record NeuralSpec(
        @JsonPropertyDescription("Whether models are served. Default true.") //
        @Nullable Boolean enabled,
        @JsonPropertyDescription("Whether the service reads scans and photos even if enabled is false. It then loads"
                + " nothing before the first picture, and Ready does not wait for it. Default false.") //
        @Nullable Boolean textRecognition,
        @JsonPropertyDescription("What runs the models: cpu, gpu, or wasm-simd (also served to browsers). Default"
                + " cpu.") //
        @Nullable Acceleration acceleration,
        @JsonPropertyDescription("Whether models learn from results. Default false.") //
        @Nullable Boolean trainingEnabled,
        @JsonPropertyDescription("Pods that serve the models, 1 to 9. Default 1.") //
        @Min(1) @Max(9) @Nullable Integer replicas,
        @JsonPropertyDescription("The models.") //
        @Size(max = 64) List<ModelSpec> models,
        @JsonPropertyDescription("The S3 service for s3:// paths.") //
        @Nullable StorageSpec storage) {
    public NeuralSpec {
        models = Absent.list(models);
    }

    /** Whether models are served; the default is true. */
    public boolean on() {
        return !Boolean.FALSE.equals(enabled);
    }

    /** What runs the models. */
    public enum Acceleration {
        CPU,
        GPU,
        WASM_SIMD;

        @JsonValue
        public String word() {
            return EnumWords.lower(this);
        }
    }

    /** One model. */
    @JsonIgnoreProperties(ignoreUnknown = true)
    @JsonInclude(JsonInclude.Include.NON_EMPTY)
    public record ModelSpec(
            @JsonPropertyDescription("Name of the model.") //
            @Required @Size(max = Patterns.NAME_LENGTH) @Pattern(Patterns.NAME) String name,
            @JsonPropertyDescription("What it is for, for example pattern-recognition, prediction, optimization, embedding.") //
            @Size(max = 63) @Nullable String type,
            @JsonPropertyDescription("Its ONNX file: s3://bucket/key, https://..., hf://owner/name[@revision]/file, or an absolute path.") //
            @Size(max = 1024) @Nullable String path,
            @JsonPropertyDescription("SHA-256 of the file, in hex. Another file is refused.") //
            @Pattern("^[0-9a-fA-F]{64}$") @Nullable String sha256,
            @JsonPropertyDescription("Maximum number of rows of waiting requests in one batch. Default 64 for"
                    + " pattern-recognition, prediction and optimization, else 1.") //
            @Min(1) @Max(4096) @Nullable Integer maxBatch) {}

    /** An S3 service. */
    @JsonIgnoreProperties(ignoreUnknown = true)
    @JsonInclude(JsonInclude.Include.NON_EMPTY)
    public record StorageSpec(
            @JsonPropertyDescription("Address of the service. Default: the provider's for the region.") //
            @Size(max = 1024) @Nullable String endpoint,
            @JsonPropertyDescription("Region. Default us-east-1.") //
            @Size(max = 63) @Nullable String region,
            @JsonPropertyDescription("Secret with the keys accessKey, secretKey and optionally sessionToken. Without it, the pod's web identity"
                    + " is used if it has one.") //
            @Nullable SecretRef secretRef) {}
}
