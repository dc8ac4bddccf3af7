package io.claudeflow.swarm.api.v1alpha1.pod;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.claudeflow.swarm.api.v1alpha1.schema.Absent;
import io.claudeflow.swarm.api.v1alpha1.schema.Patterns;
import io.fabric8.crd.generator.annotation.PreserveUnknownFields;
import io.fabric8.crd.generator.annotation.SchemaFrom;
import io.fabric8.generator.annotation.Max;
import io.fabric8.generator.annotation.Min;
import io.fabric8.generator.annotation.Required;
import io.fabric8.generator.annotation.Size;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** A language model that tasks may select by its name. It has the fields of {@link LlmSpec} except the instructions, which belong to an agent. */
@JsonIgnoreProperties(ignoreUnknown = true)
@JsonInclude(JsonInclude.Include.NON_EMPTY)
public record LanguageModelSpec(
        @JsonPropertyDescription("The name by which tasks list it in their languageModels, for example openai/gpt-6-luna.") //
        @Required @Size(min = 1, max = Patterns.MODEL_NAME_LENGTH) String name,
        @JsonPropertyDescription("Base URL of the provider, for example https://api.openai.com/v1. Default: the swarm runs a local model.") //
        @Nullable String endpoint,
        @JsonPropertyDescription("Name of the model at the provider. For a local model, its GGUF file: hf://owner/name/file or https://...") //
        @Nullable String model,
        @JsonPropertyDescription("Secret with the provider's key, by default under apiKey.") //
        @Nullable SecretRef secretRef,
        @JsonPropertyDescription("The API that executor llm uses: chat, responses or messages. Default chat.") //
        LlmSpec.@Nullable Api api,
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

    public LanguageModelSpec {
        headers = Absent.map(headers);
        fallbacks = Absent.list(fallbacks);
        prices = Absent.map(prices);
    }

    /** The same settings without the name. */
    public LlmSpec toLlm() {
        return new LlmSpec(endpoint, model, secretRef, api, null, options, headers, ca, context, fallbacks, prices,
                takesPdf);
    }
}
