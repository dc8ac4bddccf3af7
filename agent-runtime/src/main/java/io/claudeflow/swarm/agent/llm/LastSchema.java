package io.claudeflow.swarm.agent.llm;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Remembers what a function has derived from the last schema, because all items of a task have the same one. Schemas are compared by identity, since
 * equal ones may list their fields in different orders. Nobody may change the schema or the result. Any thread.
 */
public final class LastSchema<V> {
    private final Function<JsonNode, V> function;
    private volatile @Nullable Derived<V> last;

    private record Derived<V>(JsonNode schema, V value) {}

    public LastSchema(Function<JsonNode, V> function) {
        this.function = function;
    }

    @SuppressWarnings("ReferenceEquality")
    public V apply(JsonNode schema) {
        var known = last;
        if (known == null || known.schema() != schema) {
            known = new Derived<>(schema, function.apply(schema));
            last = known;
        }
        return known.value();
    }
}
