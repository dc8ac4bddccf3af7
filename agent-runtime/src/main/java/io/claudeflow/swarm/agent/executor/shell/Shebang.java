package io.claudeflow.swarm.agent.executor.shell;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;

/** Parses a script's shebang line, such as {@code #!/usr/bin/env python3}. Pure. */
final class Shebang {
    private static final String MARK = "#!";
    private static final Set<String> SHELLS = Set.of("sh", "bash");

    private Shebang() {}

    /** The command to which the script's file is appended: bash, unless the line names a program other than sh or bash. */
    static List<String> command(String script, String bash) {
        var line = script.startsWith(MARK)
                ? script.lines().findFirst().orElse("").substring(MARK.length()).strip()
                : "";
        if (line.isEmpty()) {
            return List.of(bash);
        }
        // Linux passes everything after the program as a single argument.
        var words = List.of(line.split("\\s+", 2));
        var named = new ArrayList<>(words);
        if (name(words.getFirst()).equals("env") && words.size() > 1) {
            named = new ArrayList<>(
                    List.of(words.getLast().replaceFirst("^(-S|--split-string=?)\\s*", "").split("\\s+")));
        }
        if (!SHELLS.contains(name(named.getFirst()))) {
            return words;
        }
        named.set(0, bash);
        return named;
    }

    private static String name(String program) {
        return program.substring(program.lastIndexOf('/') + 1);
    }
}
