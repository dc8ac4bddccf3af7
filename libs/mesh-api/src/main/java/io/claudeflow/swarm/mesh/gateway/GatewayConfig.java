package io.claudeflow.swarm.mesh.gateway;

import io.claudeflow.swarm.mesh.llm.SwarmBudget;
import io.claudeflow.swarm.mesh.llm.TokenUsage;
import java.math.BigDecimal;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The configuration of the model gateway.
 *
 * @param providers by an id that follows from the endpoint and the Secret
 * @param languageModels the models that tasks may select, by their names. They say nothing about an agent.
 */
public record GatewayConfig(Map<String, Provider> providers, List<ToolServer> tools, SwarmBudget budget,
        Map<String, AgentModel> languageModels) {
    public GatewayConfig {
        providers = Collections.unmodifiableMap(new TreeMap<>(providers));
        tools = List.copyOf(tools);
        languageModels = Collections.unmodifiableMap(new TreeMap<>(languageModels));
    }

    /** The keys of all providers and MCP servers. */
    public List<Key> keys() {
        return Stream.concat(providers.values().stream().flatMap(provider -> Stream.ofNullable(provider.key())),
                tools.stream().flatMap(server -> Stream.ofNullable(server.key()))).toList();
    }

    /** One key of a Secret, and the absolute path at which it is mounted. */
    public record Key(String secret, String name, String path) {}

    /**
     * A service with language models.
     *
     * @param ca certificates in PEM; null: the public authorities
     * @param local whether it is the swarm's own llama-server
     * @param models those that agents or tasks use by default, each with its API; the empty name stands for any
     * @param slots the most calls that it serves at once; 0: no limit
     */
    public record Provider(String endpoint, @Nullable Key key, Map<String, String> headers, @Nullable String ca,
            boolean local, Map<String, ModelApi> models, Map<String, Price> prices, int slots) {
        public Provider {
            headers = Collections.unmodifiableMap(new TreeMap<>(headers));
            models = Collections.unmodifiableMap(new TreeMap<>(models));
            prices = Collections.unmodifiableMap(new TreeMap<>(prices));
        }
    }

    /**
     * An MCP server.
     *
     * @param allow null: all of its tools
     */
    public record ToolServer(String name, String url, @Nullable Key key, @Nullable List<String> allow,
            List<String> repeatable, List<String> approve) {
        public boolean allows(String tool) {
            return allow == null || allow.contains(tool);
        }
    }

    /**
     * What a million tokens of each kind cost.
     *
     * @param currency USD; null: it names none
     */
    public record Price(BigDecimal input, BigDecimal output, BigDecimal cacheRead, BigDecimal cacheWrite,
            @Nullable String currency) {
        /** @param written the input tokens that were written to the cache */
        public BigDecimal of(TokenUsage usage, long written) {
            return input.multiply(BigDecimal.valueOf(Math.max(0, usage.input() - usage.cached() - written)))
                    .add(cacheRead.multiply(BigDecimal.valueOf(usage.cached())))
                    .add(cacheWrite.multiply(BigDecimal.valueOf(written)))
                    .add(output.multiply(BigDecimal.valueOf(usage.output())))
                    .movePointLeft(6);
        }
    }
}
