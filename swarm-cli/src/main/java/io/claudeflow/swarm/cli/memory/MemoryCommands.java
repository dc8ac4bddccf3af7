package io.claudeflow.swarm.cli.memory;

import com.fasterxml.jackson.databind.JsonNode;
import io.claudeflow.swarm.cli.options.ServiceOptions;
import io.claudeflow.swarm.cli.process.CommandContext;
import io.claudeflow.swarm.cli.terminal.Columns;
import io.claudeflow.swarm.client.caller.Age;
import io.claudeflow.swarm.kit.error.ErrorCode;
import io.claudeflow.swarm.kit.error.SwarmException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code swarm memory}. Each annotated method is a command. */
@Command(description = "Read and write the shared memory of a swarm.")
public record MemoryCommands(CommandContext context) {
    @Command(name = "get", description = "Print the value of an entry exactly as it is stored.")
    void get(@Mixin ServiceOptions where,
            @Parameters(paramLabel = "NAMESPACE/KEY", description = "The namespace and key of the entry. A key may contain slashes.") String key,
            @Option(names = "--agent", paramLabel = "NAME", description = "Act as this agent. Default: act as a human user, who may read all entries.") @Nullable String agent)
            throws InterruptedException {
        try (var memory = where.memory(context, agent)) {
            var value = memory.get(key);
            context.terminal().bytes(value, value.length);
        }
    }

    @Command(name = "put", description = {"Write an entry: as JSON if the value is valid JSON, else as text or bytes.",
        "Settings whose options you omit keep their current values.",
        "For example: swarm memory put research/findings/2026 '{\"papers\": 12}' --ttl 24h"})
    void put(@Mixin ServiceOptions where,
            @Parameters(index = "0", paramLabel = "NAMESPACE/KEY", description = "The namespace and key of the entry. A key may contain slashes.") String key,
            @Parameters(index = "1", arity = "0..1", paramLabel = "VALUE", description = "The value to write. Default: the content of --file.") @Nullable String value,
            @Option(names = {"-f",
                "--file"}, paramLabel = "FILE", description = "Read the value from this file; - for standard input.") @Nullable String file,
            @Option(names = "--ttl", paramLabel = "TIME", description = "How long to keep the entry from now on, for example 24h; 0 keeps it forever.") @Nullable String ttl,
            @Option(names = "--type", paramLabel = "TYPE", description = "The type of the entry, a word of your choice.") @Nullable String type,
            @Option(names = "--tag", paramLabel = "WORD", description = "A tag for the entry; may be repeated.") @Nullable List<String> tags,
            @Option(names = "--share-with", paramLabel = "AGENT", description = "An agent that may read and write the entry, or '*' for all; may be repeated. Default: all agents may read it.") @Nullable List<String> sharedWith,
            @Option(names = "--agent", paramLabel = "NAME", description = "Act as this agent. Default: act as a human user, who may write all entries.") @Nullable String agent)
            throws InterruptedException {
        var bytes = value(value, file);
        var settings = new LinkedHashMap<String, String>();
        Optional.ofNullable(ttl).ifPresent(time -> settings.put("Swarm-Ttl", time));
        Optional.ofNullable(type).ifPresent(word -> settings.put("Swarm-Type", word));
        Optional.ofNullable(tags).ifPresent(words -> settings.put("Swarm-Tags", String.join(",", words)));
        Optional.ofNullable(sharedWith).ifPresent(names -> settings.put("Swarm-Shared-With", String.join(",", names)));
        try (var memory = where.memory(context, agent)) {
            context.terminal().line(key + (memory.put(key, bytes, settings) ? " created" : " updated"));
        }
    }

    private byte[] value(@Nullable String value, @Nullable String file) {
        if (value != null && file == null) {
            return value.getBytes(StandardCharsets.UTF_8);
        }
        if (file == null || value != null) {
            throw new SwarmException(ErrorCode.INVALID, "give either a VALUE or --file FILE, not both");
        }
        // The gateway knows the limit.
        return context.read(file, Integer.MAX_VALUE);
    }

    @Command(name = "list", aliases = "ls", description = {"List entries, without their values.",
        "For example: swarm memory list research/findings --tag urgent"})
    void list(@Mixin ServiceOptions where,
            @Mixin MemoryFilterOptions which,
            @Option(names = "--agent", paramLabel = "NAME", description = "Act as this agent. Default: act as a human user, who may read all entries.") @Nullable String agent)
            throws InterruptedException {
        try (var memory = where.memory(context, agent)) {
            var rows = new ArrayList<List<String>>();
            rows.add(List.of("KEY", "TYPE", "TAGS", "OWNER", "SIZE", "UPDATED", "EXPIRES"));
            memory.list(which.namespace(), which.query(), entry -> rows.add(row(entry)));
            Columns.print(context.terminal(), rows);
        }
    }

    private static List<String> row(JsonNode entry) {
        var tags = new ArrayList<String>();
        entry.path("tags").forEach(tag -> tags.add(tag.asText()));
        return List.of(entry.path("key").asText(), entry.path("type").asText(), String.join(",", tags),
                entry.path("owner").asText(), entry.path("storedSize").asText(),
                age(Instant.parse(entry.path("updated").asText()), Instant.now()),
                entry.has("expires") ? age(Instant.now(), Instant.parse(entry.path("expires").asText())) : "never");
    }

    private static String age(Instant from, Instant to) {
        return Age.of(Duration.between(from, to));
    }

    @Command(name = "search", description = {
        "List the entries that are closest in meaning to some words. Needs spec.neural.",
        "For example: swarm memory search team 'why did the build fail'"})
    void search(@Mixin ServiceOptions where,
            @Mixin MemoryFilterOptions which,
            @Parameters(index = "1..*", arity = "1..*", paramLabel = "WORDS", description = "The words to search for.") List<String> words,
            @Option(names = "--limit", paramLabel = "N", defaultValue = "10", description = "Maximum number of results. Default: 10.") int limit,
            @Option(names = "--agent", paramLabel = "NAME", description = "Act as this agent. Default: act as a human user, who may read all entries.") @Nullable String agent)
            throws InterruptedException {
        var query = which.query();
        query.put("near", String.join(" ", words));
        query.put("limit", String.valueOf(limit));
        try (var memory = where.memory(context, agent)) {
            var rows = new ArrayList<>(List.of(List.of("SCORE", "KEY", "OWNER")));
            memory.list(which.namespace(), query,
                    entry -> rows.add(List.of(String.format(Locale.ROOT, "%.2f", entry.path("score").asDouble()),
                            entry.path("key").asText(), entry.path("owner").asText())));
            Columns.print(context.terminal(), rows);
        }
    }

    @Command(name = "delete", description = "Delete an entry.")
    void delete(@Mixin ServiceOptions where,
            @Parameters(paramLabel = "NAMESPACE/KEY", description = "The namespace and key of the entry.") String key,
            @Option(names = "--agent", paramLabel = "NAME", description = "Act as this agent. Default: act as a human user, who may delete all entries.") @Nullable String agent)
            throws InterruptedException {
        try (var memory = where.memory(context, agent)) {
            memory.delete(key);
            context.terminal().line(key + " deleted");
        }
    }
}
