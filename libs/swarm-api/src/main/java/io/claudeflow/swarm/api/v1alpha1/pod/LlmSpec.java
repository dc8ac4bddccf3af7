package io.claudeflow.swarm.api.v1alpha1.pod;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import com.fasterxml.jackson.annotation.JsonValue;
import io.claudeflow.swarm.api.v1alpha1.schema.Absent;
import io.claudeflow.swarm.api.v1alpha1.schema.EnumWords;
import io.fabric8.crd.generator.annotation.PreserveUnknownFields;
import io.fabric8.crd.generator.annotation.SchemaFrom;
import io.fabric8.generator.annotation.Max;
import io.fabric8.generator.annotation.Min;
import io.fabric8.generator.annotation.Size;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** The language model for tasks with executor llm, and for the model clients in scripts. */
@JsonIgnoreProperties(ignoreUnknown = true)
@JsonInclude(JsonInclude.Include.NON_EMPTY)
public record LlmSpec(
        @JsonPropertyDescription("Base URL of the provider, for example https://api.openai.com/v1. Default: the swarm runs a local model.") //
        @Nullable String endpoint,
        @JsonPropertyDescription("Name of the model at the provider. For a local model, its GGUF file: hf://owner/name/file or https://...") //
        @Nullable String model,
        @JsonPropertyDescription("Secret with the provider's key, by default under apiKey.") //
        @Nullable SecretRef secretRef,
        @JsonPropertyDescription("The API that executor llm uses: chat, responses or messages. Default chat.") //
        @Nullable Api api,
        @JsonPropertyDescription("Text that is added to the system prompt of executor llm.") //
        @Size(max = 16_384) @Nullable String instructions,
        @JsonPropertyDescription("Fields that are added to requests of that API unless they have them, for example temperature.") //
        @PreserveUnknownFields @SchemaFrom(type = Object.class) @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable Map<String, Object> options,
        @JsonPropertyDescription("HTTP headers that are added to all requests. Keys belong in secretRef.") //
        @Size(max = 16) Map<String, String> headers,
        @JsonPropertyDescription("Certificates in PEM that the provider's certificate is checked against. Default: the public authorities.") //
        @Size(max = 16_384) @Nullable String ca,
        @JsonPropertyDescription("Size of the model's context in tokens. Default: 8192 for a local model, otherwise unknown.") //
        @Min(1_024) @Max(10_000_000) @Nullable Integer context,
        @JsonPropertyDescription("Other providers with the same API, which are used in this order during an outage or when a quota is spent.") //
        @Size(max = 4) List<FallbackSpec> fallbacks,
        @JsonPropertyDescription("Prices by the name of the model, also for fallbacks and embeddings. Default: the list prices of well-known providers.") //
        @Size(max = 64) Map<String, PriceSpec> prices,
        @JsonPropertyDescription("Whether the model gets a PDF as a file, or only its text. Default: true for OpenAI, Azure's Responses, Anthropic's Messages and OpenRouter.") //
        @Nullable Boolean takesPdf) {
    public LlmSpec {
        headers = Absent.map(headers);
        fallbacks = Absent.list(fallbacks);
        prices = Absent.map(prices);
    }

    /** OpenAI's Chat Completions and Responses, and Anthropic's Messages. */
    public enum Api {
        CHAT,
        RESPONSES,
        MESSAGES;

        @JsonValue
        public String word() {
            return EnumWords.lower(this);
        }
    }
}
