package io.claudeflow.swarm.cli.memory;

import io.claudeflow.swarm.cli.options.ServiceOptions;
import io.claudeflow.swarm.cli.process.CommandContext;
import io.claudeflow.swarm.client.caller.ExitCode;
import io.claudeflow.swarm.kit.error.ErrorCode;
import io.claudeflow.swarm.kit.error.SwarmException;
import java.nio.charset.StandardCharsets;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code swarm memory put}. */
@Command(name = "put", description = {"Write an entry: as JSON if the value is valid JSON, else as text or bytes.",
    "Settings whose options you omit keep their current values.",
    "For example: swarm memory put research/findings/2026 '{\"papers\": 12}' --ttl 24h"})
public final class MemoryPutCommand implements Callable<Integer> {
    private final CommandContext context;
    @Mixin
    private ServiceOptions where = new ServiceOptions();
    @Parameters(index = "0", paramLabel = "NAMESPACE/KEY", description = "The namespace and key of the entry. A key may contain slashes.")
    private String key = "";
    @Parameters(index = "1", arity = "0..1", paramLabel = "VALUE", description = "The value to write. Default: the content of --file.")
    private @Nullable String value;
    @Option(names = {"-f",
        "--file"}, paramLabel = "FILE", description = "Read the value from this file; - for standard input.")
    private @Nullable String file;
    @Option(names = "--ttl", paramLabel = "TIME", description = "How long to keep the entry from now on, for example 24h; 0 keeps it forever.")
    private @Nullable String ttl;
    @Option(names = "--type", paramLabel = "TYPE", description = "The type of the entry, a word of your choice.")
    private @Nullable String type;
    @Option(names = "--tag", paramLabel = "WORD", description = "A tag for the entry; may be repeated.")
    private List<String> tags = List.of();
    @Option(names = "--share-with", paramLabel = "AGENT", description = "An agent that may read and write the entry, or '*' for all; may be repeated. Default: all agents may read it.")
    private List<String> sharedWith = List.of();
    @Option(names = "--agent", paramLabel = "NAME", description = "Act as this agent. Default: act as a human user, who may write all entries.")
    private @Nullable String agent;

    public MemoryPutCommand(CommandContext context) {
        this.context = context;
    }

    @Override
    public Integer call() throws InterruptedException {
        var bytes = value();
        try (var memory = where.memory(context, agent)) {
            context.terminal().line(key + (memory.put(key, bytes, said()) ? " created" : " updated"));
            return ExitCode.OK;
        }
    }

    private Map<String, String> said() {
        var said = new LinkedHashMap<String, String>();
        if (ttl != null) {
            said.put("Swarm-Ttl", ttl);
        }
        if (type != null) {
            said.put("Swarm-Type", type);
        }
        if (!tags.isEmpty()) {
            said.put("Swarm-Tags", String.join(",", tags));
        }
        if (!sharedWith.isEmpty()) {
            said.put("Swarm-Shared-With", String.join(",", sharedWith));
        }
        return said;
    }

    private byte[] value() {
        if (value != null && file == null) {
            return value.getBytes(StandardCharsets.UTF_8);
        }
        if (file == null || value != null) {
            throw new SwarmException(ErrorCode.INVALID, "give either a VALUE or --file FILE, not both");
        }
        // The gateway knows the limit.
        return context.read(file, Integer.MAX_VALUE);
    }
}
