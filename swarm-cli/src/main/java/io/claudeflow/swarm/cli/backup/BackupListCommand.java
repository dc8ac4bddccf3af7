package io.claudeflow.swarm.cli.backup;

import io.claudeflow.swarm.cli.options.ServiceOptions;
import io.claudeflow.swarm.cli.process.CommandContext;
import io.claudeflow.swarm.cli.terminal.Columns;
import io.claudeflow.swarm.client.caller.Age;
import io.claudeflow.swarm.client.caller.ExitCode;
import io.claudeflow.swarm.client.kube.KubeObject;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** {@code swarm backup list}. */
@Command(name = "list", description = {
    "List the newest backups for this namespace and cluster name, including those of earlier SwarmClusters.",
    "To start a new swarm from one, put its id into spec.hiveMind.restoreFrom."})
public final class BackupListCommand implements Callable<Integer> {
    private final CommandContext context;

    @Mixin
    private ServiceOptions where = new ServiceOptions();

    public BackupListCommand(CommandContext context) {
        this.context = context;
    }

    @Override
    public Integer call() {
        try (var api = where.api(context)) {
            var cluster = where.cluster(api);
            var rows = new ArrayList<>(List.of(List.of("ID", "AGE", "SIZE")));
            for (var item : cluster.json().at("/status/backups/items")) {
                rows.add(List.of(item.path("id").asText(),
                        Age.of(Duration.between(Instant.parse(item.path("createdAt").asText()), Instant.now())),
                        String.format(Locale.ROOT, "%.1f MiB", item.path("bytes").asDouble() / (1 << 20))));
            }
            if (rows.size() > 1) {
                Columns.print(context.terminal(), rows);
            } else {
                context.terminal()
                        .say("There are no backups. " + cluster.condition("BackupReady")
                                .map(KubeObject.Condition::message)
                                .orElse("Turn them on with spec.hiveMind.backupEnabled: true."));
            }
            return ExitCode.OK;
        }
    }
}
