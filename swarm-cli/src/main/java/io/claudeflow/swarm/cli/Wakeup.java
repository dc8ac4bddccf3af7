package io.claudeflow.swarm.cli;

import io.claudeflow.swarm.cli.process.CommandContext;
import io.claudeflow.swarm.client.selection.DataDirectory;
import io.claudeflow.swarm.client.selection.KubeTarget;
import io.claudeflow.swarm.localswarm.up.AutoStart;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import picocli.CommandLine.ParseResult;

/** Decides what a command needs of a local swarm that has stopped by itself. */
final class Wakeup {
    /** They need only the API server, the ledger and the memory. */
    private static final Pattern READING = Pattern.compile(
            "status|usage|get|describe|logs|events|topology|task (list|keep|items|correct|logs|diff|download|graph|chat)"
                    + "|memory (get|list)|knowledge (show|corrections)|decision (list|show|explain|recount)");
    /** They start the swarm themselves, when they need it, or also work without one. */
    private static final Pattern INDEPENDENT = Pattern
            .compile("fix|extract|console|mcp|monitoring .*|autoscale simulate");
    /** What they print is of no use once the swarm has stopped. */
    private static final Set<String> FOR_OTHER_CLIENTS = Set.of("token", "endpoint");

    private Wakeup() {}

    enum Need {
        NOTHING,
        STORED_DATA,
        WHOLE_SWARM
    }

    static void before(ParseResult typed, CommandContext context) throws InterruptedException {
        var need = need(typed, context.inCi());
        if (need == Need.NOTHING) {
            return;
        }
        var data = localData(typed, context);
        if (data.isPresent()) {
            new AutoStart(context, data.get()).wake(need == Need.STORED_DATA);
        }
    }

    /** The directory of the local swarm that the options select; empty for any other cluster. */
    static Optional<DataDirectory> localData(ParseResult typed, CommandContext context) {
        String name = typed.matchedOptionValue("--swarm", null);
        return KubeTarget.localData(context, typed.matchedOptionValue("--kubeconfig", null), name,
                typed.matchedOptionValue("--data-dir", null));
    }

    static Need need(ParseResult typed, boolean inCi) {
        var options = typed.commandSpec().optionsMap();
        var command = typed.commandSpec().qualifiedName().replaceFirst("^swarm ", "");
        if (!options.containsKey("--kubeconfig") || INDEPENDENT.matcher(command).matches()) {
            return Need.NOTHING;
        }
        if (READING.matcher(command).matches()) {
            return Need.STORED_DATA;
        }
        // In CI, the swarm would stop before the work of a command that does not wait for it.
        boolean outlived = FOR_OTHER_CLIENTS.contains(command)
                || options.containsKey("--wait")
                        && Stream.of("--wait", "--sample", "--output").noneMatch(typed::hasMatchedOption);
        return inCi && outlived ? Need.NOTHING : Need.WHOLE_SWARM;
    }
}
