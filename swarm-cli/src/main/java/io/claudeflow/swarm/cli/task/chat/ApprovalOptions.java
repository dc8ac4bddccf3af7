package io.claudeflow.swarm.cli.task.chat;

import io.claudeflow.swarm.cli.options.ServiceOptions;
import io.claudeflow.swarm.cli.process.CommandContext;
import io.claudeflow.swarm.kit.error.ErrorCode;
import io.claudeflow.swarm.kit.error.SwarmException;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The arguments of {@code swarm task approve} and {@code swarm task reject}. */
public final class ApprovalOptions {
    @Mixin
    private ServiceOptions where = new ServiceOptions();

    @Parameters(index = "0", paramLabel = "TASK", description = "Its name or its UID.")
    private String name = "";

    @Parameters(index = "1", arity = "0..1", paramLabel = "ID", description = "The id of the tool call. May be omitted if only one call is waiting.")
    private @Nullable String id;

    @Option(names = "--reason", paramLabel = "TEXT", defaultValue = "", description = "The reason. If the call is rejected, the model receives this text.")
    private String reason = "";

    /** Approves or rejects the call that the arguments name. */
    public void decide(CommandContext context, boolean approves) throws InterruptedException {
        try (var api = where.api(context); var task = where.task(api, name)) {
            var calls = task.approvals()
                    .stream()
                    .filter(call -> id == null || call.path("id").asText().equals(id))
                    .toList();
            if (id == null && calls.size() != 1) {
                throw calls.isEmpty()
                        ? new SwarmException(ErrorCode.NOT_FOUND, "no call of " + name + " waits for approval")
                        : new SwarmException(ErrorCode.INVALID, "several calls wait; add the ID of one:\n"
                                + calls.stream().map(ChatPrinter::call).collect(Collectors.joining("\n")));
            }
            var chosen = id == null ? calls.getFirst().path("id").asText() : id;
            task.decide(chosen, approves, reason);
            context.terminal()
                    .line((approves ? "approved " : "rejected ")
                            + calls.stream().map(ChatPrinter::call).findFirst().orElse(chosen));
        }
    }
}
