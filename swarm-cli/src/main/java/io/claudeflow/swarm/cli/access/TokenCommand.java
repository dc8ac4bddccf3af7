package io.claudeflow.swarm.cli.access;

import io.claudeflow.swarm.cli.options.DurationConverter;
import io.claudeflow.swarm.cli.options.ServiceOptions;
import io.claudeflow.swarm.cli.process.CommandContext;
import io.claudeflow.swarm.client.caller.ExitCode;
import io.claudeflow.swarm.client.service.Tokens;
import java.time.Duration;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code swarm token}. */
@Command(name = "token", description = {"Print a token for the swarm's HTTP APIs, for a human user or for an agent.",
    "Send it as 'Authorization: Bearer TOKEN', and keep it secret."})
public final class TokenCommand implements Callable<Integer> {
    private final CommandContext context;
    @Mixin
    private ServiceOptions where = new ServiceOptions();
    @Option(names = "--agent", paramLabel = "NAME", description = "Print a token bound to this agent's pod. Default: a token for a human user (ServiceAccount CLUSTER-user).")
    private @Nullable String agent;
    @Option(names = "--duration", paramLabel = "TIME", defaultValue = "1h", description = "How long the token is valid. Default: 1h.", converter = DurationConverter.class)
    private Duration duration = Duration.ofHours(1);

    public TokenCommand(CommandContext context) {
        this.context = context;
    }

    @Override
    public Integer call() {
        try (var api = where.api(context)) {
            var of = where.cluster(api);
            context.terminal().line(new Tokens(api, of).mint(agent, duration));
            return ExitCode.OK;
        }
    }
}
