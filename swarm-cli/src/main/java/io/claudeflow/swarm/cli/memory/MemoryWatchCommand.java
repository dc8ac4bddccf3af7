package io.claudeflow.swarm.cli.memory;

import io.claudeflow.swarm.cli.options.ServiceOptions;
import io.claudeflow.swarm.cli.process.CommandContext;
import io.claudeflow.swarm.client.caller.ExitCode;
import io.claudeflow.swarm.client.service.MemoryClient;
import io.claudeflow.swarm.client.service.MemoryClient.Event;
import io.claudeflow.swarm.kit.error.ErrorCode;
import io.claudeflow.swarm.kit.error.SwarmException;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code swarm memory watch}. */
@Command(name = "watch", description = {
    "Print the existing entries, and then a line whenever one is written, is deleted or expires.",
    "Reconnects when the connection is lost. If it has missed changes, it prints the existing entries again.",
    "For example, to wait for an entry: swarm memory watch team/plan --events 1"})
public final class MemoryWatchCommand implements Callable<Integer> {
    private static final long PAUSE_MS = 1_000;

    private final CommandContext context;
    @Mixin
    private ServiceOptions where = new ServiceOptions();
    @Mixin
    private MemoryFilterOptions which = new MemoryFilterOptions();
    @Option(names = "--events", paramLabel = "N", description = "Exit after this many events. Default: no limit.")
    private int events = Integer.MAX_VALUE;
    @Option(names = "--agent", paramLabel = "NAME", description = "Act as this agent. Default: act as a human user, who may read all entries.")
    private @Nullable String agent;
    private String last = MemoryClient.BEGINNING;

    public MemoryWatchCommand(CommandContext context) {
        this.context = context;
    }

    @Override
    public Integer call() throws InterruptedException {
        while (events > 0 && !context.terminal().closed()) {
            try (var memory = where.memory(context, agent)) {
                last = memory.watch(which.namespace(), which.query(), last, this::print);
            } catch (SwarmException e) {
                if (!e.code().equals(ErrorCode.UNAVAILABLE)) {
                    throw e;
                }
                context.terminal().say(e.getMessage() + "; trying again");
            }
            if (events > 0) {
                Thread.sleep(PAUSE_MS);
            }
        }
        return ExitCode.OK;
    }

    /** Prints the event; returns whether to continue. */
    private boolean print(Event event) {
        if (!event.kind().equals(Event.RESYNC)) {
            context.terminal().line(event.kind() + " " + event.entry().path("key").asText());
            events--;
        }
        return events > 0 && !context.terminal().closed();
    }
}
