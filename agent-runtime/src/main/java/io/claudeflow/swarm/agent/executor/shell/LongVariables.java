package io.claudeflow.swarm.agent.executor.shell;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * Moves variables that are too long for a process environment into files, which bash reads when it starts. The script sees them as usual;
 * programs that it starts do not. Blocking.
 */
final class LongVariables {
    /** Linux's limit for one variable, including its name, the = and the terminating zero byte. */
    static final int MAX_VARIABLE_BYTES = 128 * 1024;
    /** Limit for all variables together: programs need room for their arguments too, and macOS has 1 MiB for both. */
    private static final int TOGETHER = 512 * 1024;
    /** The variable with the file that bash reads when it starts. */
    private static final String START = "BASH_ENV";

    private LongVariables() {}

    /** Removes variables that are too long from the map, the longest first; returns their names. */
    static List<String> move(Map<String, String> variables, Path folder) throws IOException {
        if (areShort(variables)) {
            return List.of();
        }
        var sizes = variables.entrySet().stream().collect(Collectors.toMap(Map.Entry::getKey, LongVariables::size));
        int all = sizes.values().stream().mapToInt(Integer::intValue).sum();
        var moved = new ArrayList<String>();
        for (var name : sizes.keySet().stream().sorted(Comparator.comparing(sizes::get).reversed()).toList()) {
            int size = sizes.getOrDefault(name, 0);
            if (size <= MAX_VARIABLE_BYTES && all <= TOGETHER) {
                break;
            }
            all -= size;
            moved.add(name);
        }
        if (!moved.isEmpty()) {
            write(moved, variables, folder);
        }
        return moved;
    }

    /** This quick estimate suffices for most steps. A character has at most three bytes. */
    private static boolean areShort(Map<String, String> variables) {
        long chars = 0;
        for (var variable : variables.entrySet()) {
            chars += variable.getKey().length() + variable.getValue().length() + 1;
        }
        return 3 * chars <= MAX_VARIABLE_BYTES;
    }

    /** Whether a script names a variable in another way than bash does, as in {@code os.environ["NAME"]}. */
    static boolean readByProgram(String script, String name) {
        return Pattern.compile("(?<!\\$|\\$\\{|\\$\\{#)\\b" + Pattern.quote(name) + "\\b").matcher(script).find();
    }

    private static int size(Map.Entry<String, String> variable) {
        return (variable.getKey() + "=" + variable.getValue()).getBytes(StandardCharsets.UTF_8).length + 1;
    }

    private static void write(List<String> names, Map<String, String> variables, Path folder) throws IOException {
        Files.createDirectory(folder);
        var start = new StringBuilder();
        for (var name : names) {
            var file = folder.resolve(name);
            // $(<file) strips line ends at the end of the file; the added dot protects them, and is removed afterwards.
            Files.writeString(file, variables.remove(name) + ".");
            start.append("%1$s=$(<%2$s)\n%1$s=${%1$s%%.}\n".formatted(name, quoted(file.toString())));
        }
        var own = variables.get(START);
        start.append(
                own == null ? "unset %s\n".formatted(START) : "%1$s=%2$s\n. \"$%1$s\"\n".formatted(START, quoted(own)));
        variables.put(START, Files.writeString(folder.resolve(START), start).toString());
    }

    private static String quoted(String text) {
        return "'" + text.replace("'", "'\\''") + "'";
    }
}
