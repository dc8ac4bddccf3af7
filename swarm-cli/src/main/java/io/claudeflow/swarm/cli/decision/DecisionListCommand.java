package io.claudeflow.swarm.cli.decision;

import io.claudeflow.swarm.cli.options.ServiceOptions;
import io.claudeflow.swarm.cli.process.CommandContext;
import io.claudeflow.swarm.cli.terminal.Columns;
import io.claudeflow.swarm.client.caller.ExitCode;
import io.claudeflow.swarm.client.kube.KubeApi;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code swarm decision list}. */
@Command(name = "list", aliases = "ls", description = "List decisions, newest first.")
public final class DecisionListCommand implements Callable<Integer> {
    private final CommandContext context;
    @Mixin
    private ServiceOptions where = new ServiceOptions();
    @Option(names = "--state", paramLabel = "STATE", description = "List only decisions in this state: Scheduled, Open, Provisional or Closed.")
    private @Nullable String state;

    public DecisionListCommand(CommandContext context) {
        this.context = context;
    }

    @Override
    public Integer call() throws InterruptedException {
        try (var hivemind = where.hivemind(context)) {
            var query = state == null ? "" : KubeApi.query(Map.of("state", state));
            var rows = new ArrayList<List<String>>();
            rows.add(List.of("ID", "STATE", "OUTCOME", "VOTED", "QUESTION"));
            hivemind.get(Decisions.PATH + query).path("decisions").forEach(one -> rows.add(Decisions.row(one)));
            Columns.print(context.terminal(), rows);
            return ExitCode.OK;
        }
    }
}
