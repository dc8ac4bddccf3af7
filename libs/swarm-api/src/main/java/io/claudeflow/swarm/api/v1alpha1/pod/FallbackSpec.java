package io.claudeflow.swarm.api.v1alpha1.pod;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.claudeflow.swarm.api.v1alpha1.schema.Absent;
import io.fabric8.generator.annotation.Required;
import io.fabric8.generator.annotation.Size;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** A provider that answers when the first one cannot. It inherits neither the key nor the headers. */
@JsonIgnoreProperties(ignoreUnknown = true)
@JsonInclude(JsonInclude.Include.NON_EMPTY)
public record FallbackSpec(
        @JsonPropertyDescription("Base URL of the provider.") //
        @Required @Size(min = 1) String endpoint,
        @JsonPropertyDescription("Name of the model at this provider. Default: the same as at the first.") //
        @Nullable String model,
        @JsonPropertyDescription("Secret with the provider's key, by default under apiKey.") //
        @Nullable SecretRef secretRef,
        @JsonPropertyDescription("HTTP headers that are added to all requests.") //
        @Size(max = 16) Map<String, String> headers,
        @JsonPropertyDescription("Certificates in PEM that the provider's certificate is checked against.") //
        @Size(max = 16_384) @Nullable String ca) {
    public FallbackSpec {
        headers = Absent.map(headers);
    }
}
