package io.claudeflow.swarm.cli.command;

import io.claudeflow.swarm.cli.process.CommandContext;
import io.claudeflow.swarm.cli.process.ExitCode;
import io.claudeflow.swarm.cli.service.Endpoints;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** {@code swarm endpoint}. */
@Command(name = "endpoint", description = {"Print the URL of one of the swarm's HTTP APIs, as it is reached from here.",
    "On a cluster it is a Service's name, which pods can reach. Other commands of swarm reach it from everywhere."})
public final class EndpointCommand implements Callable<Integer> {
    private final CommandContext context;
    @Mixin
    private CommonOptions common = new CommonOptions();
    @Mixin
    private ServiceOptions where = new ServiceOptions();
    @Parameters(index = "0", arity = "0..1", paramLabel = "SERVICE", defaultValue = "hivemind", description = "Which one: hivemind, which serves /v1/tasks, memory, neural or autoscaler. Default: hivemind.")
    private String service = "hivemind";

    public EndpointCommand(CommandContext context) {
        this.context = context;
    }

    @Override
    public Integer call() {
        try (var api = where.api(context)) {
            var of = where.cluster(api);
            context.terminal().line(new Endpoints(api).url(of, service));
            return ExitCode.OK;
        }
    }
}
