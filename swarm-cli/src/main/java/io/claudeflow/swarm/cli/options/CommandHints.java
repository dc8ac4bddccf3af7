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
        var swarm = option("--swarm") + option("--data-dir");
        var server = swarm + option("--kubeconfig") + option("--namespace");
        return COMMAND.matcher(message)
                .replaceAll(found -> Matcher.quoteReplacement(found.group(1) + program + " " + found.group(2)
                        + (LOCAL.contains(found.group(2)) ? swarm : server)));
    }

    private String option(String name) {
        var option = typed.matchedOption(name);
        return option == null ? "" : " " + name + " " + Phrases.quoted(option.originalStringValues().getLast());
    }
}
