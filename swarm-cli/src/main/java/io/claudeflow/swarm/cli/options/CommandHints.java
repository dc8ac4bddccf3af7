package io.claudeflow.swarm.cli.options;

import io.claudeflow.swarm.client.caller.Phrases;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import picocli.CommandLine.ParseResult;

/**
 * Completes the commands that a message recommends with the options that have selected this swarm, so that people can copy them.
 *
 * @param program the command {@code swarm} as the user calls it
 */
public record CommandHints(String program, ParseResult typed) {
    /** A command that a message recommends. A group of commands takes no option, so its verb belongs to it. */
    private static final Pattern COMMAND = Pattern
            .compile("(: |')swarm ((?:(?:llm|task|memory|decision|knowledge|backup) )?[a-z|]+)");
    /** Commands that only take the options of a local swarm. */
    private static final Set<String> LOCAL = Set.of("up", "down");

    public String complete(String message) {
        return COMMAND.matcher(message)
                .replaceAll(found -> Matcher.quoteReplacement(found.group(1) + program + " " + found.group(2)
                        + options(found.group(2), message.substring(found.end()).split("[;\\n]|: ", 2)[0])));
    }

    /** A command refuses an option that is given twice, so this leaves out those that the recommended command has. */
    private String options(String command, String arguments) {
        var swarm = arguments.contains(" --swarm ") || arguments.contains(" --data-dir ")
                ? ""
                : option("--swarm") + option("--data-dir");
        return LOCAL.contains(command)
                ? swarm
                : swarm + (arguments.contains(" --kubeconfig ") ? "" : option("--kubeconfig"))
                        + (arguments.contains(" -n ") ? "" : option("--namespace"));
    }

    private String option(String name) {
        var option = typed.matchedOption(name);
        return option == null ? "" : " " + name + " " + Phrases.quoted(option.originalStringValues().getLast());
    }
}
