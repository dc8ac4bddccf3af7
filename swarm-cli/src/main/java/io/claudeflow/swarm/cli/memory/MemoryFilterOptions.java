package io.claudeflow.swarm.cli.memory;

import java.util.LinkedHashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Options that select entries of the shared memory. */
final class MemoryFilterOptions {
    @Parameters(index = "0", paramLabel = "NAMESPACE[/PREFIX]", description = "The namespace of the entries, and optionally a prefix of their keys.")
    private String place = "";
    @Option(names = "--type", paramLabel = "TYPE", description = "Include only entries of this type.")
    private @Nullable String type;
    @Option(names = "--tag", paramLabel = "WORD", description = "Include only entries with this tag.")
    private @Nullable String tag;
    @Option(names = "--owner", paramLabel = "NAME", description = "Include only entries that this agent created.")
    private @Nullable String owner;

    String namespace() {
        return place.contains("/") ? place.substring(0, place.indexOf('/')) : place;
    }

    /** Query parameters for the memory's HTTP API. */
    Map<String, String> query() {
        var query = new LinkedHashMap<String, String>();
        add(query, "prefix", place.contains("/") ? place.substring(place.indexOf('/') + 1) : null);
        add(query, "type", type);
        add(query, "tag", tag);
        add(query, "owner", owner);
        return query;
    }

    private static void add(Map<String, String> query, String name, @Nullable String value) {
        if (value != null && !value.isEmpty()) {
            query.put(name, value);
        }
    }
}
