package io.claudeflow.swarm.cli.monitoring;

import io.claudeflow.swarm.cli.process.CommandContext;
import io.claudeflow.swarm.client.caller.ExitCode;
import io.claudeflow.swarm.kit.error.ErrorCode;
import io.claudeflow.swarm.kit.error.SwarmException;
import io.claudeflow.swarm.spec.monitoring.Dashboards;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** {@code swarm monitoring dashboards}. */
@Command(name = "dashboards", description = {
    "Print the Grafana dashboards as a sequence of JSON documents. They work for any swarm, and this command needs no running swarm.",
    "For example: swarm monitoring dashboards --to grafana/dashboards"})
public final class MonitoringDashboardsCommand implements Callable<Integer> {
    private final CommandContext context;

    @Option(names = "--to", paramLabel = "DIR", description = "Write a file for each dashboard into this folder instead.")
    private @Nullable Path to;

    public MonitoringDashboardsCommand(CommandContext context) {
        this.context = context;
    }

    @Override
    public Integer call() {
        var folder = to;
        Dashboards.general().forEach((name, json) -> {
            if (folder == null) {
                context.terminal().text(json);
            } else {
                write(folder.resolve(name), json);
            }
        });
        return ExitCode.OK;
    }

    private void write(Path file, String json) {
        try {
            var absolute = context.resolve(file);
            Files.createDirectories(absolute.getParent());
            Files.writeString(absolute, json);
            context.terminal().line(file.toString());
        } catch (IOException e) {
            throw new SwarmException(ErrorCode.INVALID, "--to: " + file + " cannot be written (" + e + ")", e);
        }
    }
}
