package io.claudeflow.swarm.client.task;

import io.claudeflow.swarm.client.caller.Phrases;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * A SwarmTask to create.
 *
 * @param name null: the server generates one from {@code prefix}
 * @param script run by bash, or the prompt
 * @param tools those of the model; null: it is a script
 */
public record TaskDraft(@Nullable String name, String prefix, String script, @Nullable String cluster,
        @Nullable String agentType, List<String> capabilities, Map<String, String> parameters, @Nullable String timeout,
        @Nullable String priority, int retries, @Nullable List<String> tools) {
    private static final int PREFIX = 40;

    public TaskDraft {
        capabilities = List.copyOf(capabilities);
        parameters = Map.copyOf(parameters);
    }

    /** Converts a command to a script that passes each word unchanged. It runs in the user's folder if the agent knows it. */
    public static String script(List<String> command) {
        return "cd \"${SWARM_WORKSPACE:-.}\" || exit\n" + line(command);
    }

    /** The same for a command that runs in the step's own folder. */
    public static String line(List<String> command) {
        return String.join(" ", command.stream().map(Phrases::quoted).toList()) + "\n";
    }

    /** Prefix for a generated name, from a file's name or a command's first word. */
    public static String prefixOf(String origin) {
        var base = origin.substring(origin.lastIndexOf('/') + 1)
                .replaceFirst("\\.[A-Za-z0-9]+$", "")
                .toLowerCase(Locale.ROOT)
                .replaceAll("[^a-z0-9]+", "-")
                .replaceAll("^-+|-+$", "");
        var cut = base.substring(0, Math.min(PREFIX, base.length()));
        return cut.isEmpty() ? "task-" : cut + "-";
    }
}
