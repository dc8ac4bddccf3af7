package io.claudeflow.swarm.operator.job;

import io.claudeflow.swarm.kit.text.TextDecoder;
import java.util.List;
import java.util.regex.Pattern;

/** The command that runs a script in an image without the agent. */
final class ForeignCommand {
    private static final String SHELL = "/bin/sh";
    private static final Pattern BASH = Pattern.compile("#!.*[/ ]bash\\b");
    private static final Pattern OTHER_PROGRAM = Pattern.compile("#!(?!.*[/ ]sh\\b) */");
    private static final Pattern RESULTS = Pattern.compile("\\$\\{?SWARM_RESULT(_|S\\b)");

    private ForeignCommand() {}

    /** @param follows whether the step depends on subtasks, whose results only an agent can fetch */
    static List<String> of(String saved, boolean follows) {
        return words(TextDecoder.plain(saved), follows).stream().map(ForeignCommand::literal).toList();
    }

    private static List<String> words(String script, boolean follows) {
        if (follows && RESULTS.matcher(script).find()) {
            return List.of(SHELL, "-c", "echo 'the script reads SWARM_RESULT variables, which an image without the"
                    + " agent does not get: pass the data on a volume, or use an image with the agent' >&2; exit 2");
        }
        if (BASH.matcher(script).lookingAt()) {
            return List.of(SHELL, "-c", "exec \"$(command -v bash || echo " + SHELL + ")\" -c \"$0\"", script);
        }
        if (OTHER_PROGRAM.matcher(script).lookingAt()) {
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
