package io.claudeflow.swarm.operator.mesh.job;

import io.claudeflow.swarm.kit.text.TextDecoder;
import java.util.List;
import java.util.regex.Pattern;

/** The command that runs a script in an image without the agent. */
final class ForeignCommand {
    private static final String SHELL = "/bin/sh";
    /** A first line that names sh or bash; the groups are that name and its options. */
    private static final Pattern SHELLS = Pattern.compile("#!.*[/ ](sh|bash)\\b([-+\\w ]*)");
    /** A use of an earlier result without a default, outside of comment lines. */
    private static final Pattern RESULTS = Pattern
            .compile("(?m)^(?![ \\t]*#).*\\$\\{?SWARM_RESULT(S\\b|_(?!FILE\\b)\\w++)(?!:?[-=+][^}\\n]*})");

    private ForeignCommand() {}

    /** @param subtasks whether the task has subtasks, whose results only an agent can fetch */
    static List<String> of(String saved, boolean subtasks) {
        return words(TextDecoder.plain(saved), subtasks).stream().map(ForeignCommand::literal).toList();
    }

    private static List<String> words(String script, boolean subtasks) {
        if (subtasks && RESULTS.matcher(script).find()) {
            return List.of(SHELL, "-c", "echo 'the script reads SWARM_RESULT variables, which an image without the"
                    + " agent does not get: pass the data on a volume, or use an image with the agent' >&2; exit 2");
        }
        var shell = SHELLS.matcher(script);
        if (shell.lookingAt()) {
            // Many small images have no bash.
            return List.of(SHELL, "-c",
                    "exec \"$(command -v %s || echo %s)\" %s -c \"$0\"".formatted(shell.group(1), SHELL,
                            shell.group(2)),
                    script);
        }
        if (script.startsWith("#!")) {
            return List.of(SHELL, "-c", "f=$(mktemp) && printf %s \"$0\" >\"$f\" && chmod +x \"$f\" && exec \"$f\"",
                    script);
        }
        return List.of(SHELL, "-c", script);
    }

    /** Escapes a text for commands and variables, in which the kubelet would replace {@code $(NAME)} and {@code $$}. */
    static String literal(String text) {
        return text.replaceAll("\\$(?=[$(])", "\\$\\$");
    }
}
