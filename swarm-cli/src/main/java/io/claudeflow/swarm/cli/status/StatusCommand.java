package io.claudeflow.swarm.cli.status;

import io.claudeflow.swarm.cli.options.NamespaceOptions;
import io.claudeflow.swarm.cli.process.CommandContext;
import io.claudeflow.swarm.client.caller.ExitCode;
import io.claudeflow.swarm.client.kube.KubeApi;
import io.claudeflow.swarm.client.task.Services;
import io.claudeflow.swarm.jobs.history.History;
import io.claudeflow.swarm.kit.error.ErrorCode;
import io.claudeflow.swarm.kit.error.SwarmException;
import java.time.Clock;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** {@code swarm status}. */
@Command(name = "status", description = "Show an overview: clusters, agents by type, tasks by phase, jobs, and any problems.")
public final class StatusCommand implements Callable<Integer> {
    private final CommandContext context;
    @Mixin
    private NamespaceOptions where = new NamespaceOptions();

    public StatusCommand(CommandContext context) {
        this.context = context;
    }

    @Override
    public Integer call() throws InterruptedException {
        try (var api = where.server.open(context)) {
            context.terminal().line("API server " + api.address());
            var overview = read(api);
            var history = new History(overview.tasks(), false);
            var warnings = history.ask(overview.clusters(), swarm -> Services.hivemind(api, swarm), null);
            overview.print(context.terminal(), history.rowsWithWholeTables(), api::selection);
            warnings.forEach(warning -> context.terminal().say("swarm: " + warning));
            return ExitCode.OK;
        }
    }

    /** A person whose rights are limited to some namespaces sees that of their kubeconfig. */
    private Overview read(KubeApi api) {
        try {
            return Overview.read(api, where.namespace, Clock.systemUTC());
        } catch (SwarmException e) {
            if (where.namespace != null || !e.code().equals(ErrorCode.FORBIDDEN)) {
                throw e;
            }
            context.terminal().line("Namespace " + api.namespace());
            return Overview.read(api, api.namespace(), Clock.systemUTC());
        }
    }
}
