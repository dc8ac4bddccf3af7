package io.claudeflow.swarm.cli.access;

import io.claudeflow.swarm.cli.options.ServiceOptions;
import io.claudeflow.swarm.cli.process.CommandContext;
import io.claudeflow.swarm.client.caller.ExitCode;
import io.claudeflow.swarm.client.service.Endpoints;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** {@code swarm endpoint}. */
@Command(name = "endpoint", description = {"Print the URL at which this machine reaches one of the swarm's HTTP APIs.",
    "On a cluster the URL has the name of a Service, which pods can reach. The other swarm commands reach the API from anywhere."})
public final class EndpointCommand implements Callable<Integer> {
    private final CommandContext context;
    @Mixin
    private ServiceOptions where = new ServiceOptions();
    @Parameters(index = "0", arity = "0..1", paramLabel = "SERVICE", defaultValue = "hivemind", description = "The service: hivemind (which serves /v1/tasks), memory, neural or autoscaler. Default: hivemind.")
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
