package io.claudeflow.swarm.cli.decision;

import io.claudeflow.swarm.cli.options.ServiceOptions;
import io.claudeflow.swarm.cli.process.CommandContext;
import io.claudeflow.swarm.client.caller.ExitCode;
import io.claudeflow.swarm.client.kube.KubeApi;
import io.claudeflow.swarm.client.task.NamedTask;
import io.claudeflow.swarm.client.task.Services;
import io.claudeflow.swarm.kit.error.ErrorCode;
import io.claudeflow.swarm.kit.error.SwarmException;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** {@code swarm decision explain}. */
@Command(name = "explain", description = "Explain the outcome of a decision: the rules, the tally, and each agent's vote and reason.")
public final class DecisionExplainCommand implements Callable<Integer> {
    private final CommandContext context;
    @Mixin
    private ServiceOptions where = new ServiceOptions();
    @Parameters(paramLabel = "ID", description = "The id of the decision, or the name of its SwarmTask.")
    private String id = "";

    public DecisionExplainCommand(CommandContext context) {
        this.context = context;
    }

    @Override
    public Integer call() throws InterruptedException {
        try (var api = where.api(context)) {
            var task = task(api);
            try (var hivemind = task == null ? where.hivemind(context) : Services.hivemind(api, task.swarm())) {
                var path = Decisions.path(task == null ? id : task.uid());
                var ballots = hivemind.get(path + "/ballots");
                Explanation.reasons(hivemind.get(path), ballots).forEach(context.terminal()::line);
                return ExitCode.OK;
            }
        }
    }

    /** Null: the decision is not that of a task. */
    private @Nullable NamedTask task(KubeApi api) throws InterruptedException {
        try {
            return where.named(api, id);
        } catch (SwarmException e) {
            if (!e.code().equals(ErrorCode.NOT_FOUND)) {
                throw e;
            }
            return null;
        }
    }
}
