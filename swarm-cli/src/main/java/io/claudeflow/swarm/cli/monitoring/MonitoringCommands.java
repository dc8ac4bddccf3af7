package io.claudeflow.swarm.cli.monitoring;

import io.claudeflow.swarm.cli.options.ServiceOptions;
import io.claudeflow.swarm.cli.process.CommandContext;
import io.claudeflow.swarm.client.caller.ExitCode;
import io.claudeflow.swarm.client.yaml.Documents;
import io.claudeflow.swarm.kit.error.ErrorCode;
import io.claudeflow.swarm.kit.error.SwarmException;
import io.claudeflow.swarm.spec.monitoring.Dashboards;
import io.claudeflow.swarm.spec.monitoring.SwarmRules;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code swarm monitoring}. Each annotated method is a command. */
@Command(description = "Print alert rules and dashboards for your own Prometheus and Grafana.")
public record MonitoringCommands(CommandContext context) {
    @Command(name = "rules", description = {
        "Print a Prometheus rule file with the default alerts of a swarm and those of its spec.monitoring.alertRules.",
        "An invalid rule is skipped and reported, and the exit code is 1."})
    int rules(@Mixin ServiceOptions where,
            @Option(names = "--runbook-url", paramLabel = "URL", defaultValue = SwarmRules.RUNBOOKS, description = "The URL of docs/operating/alerts.md; each alert links to it.") String runbooks) {
        if (runbooks.contains("{{")) {
            throw new SwarmException(ErrorCode.INVALID, "--runbook-url cannot contain {{");
        }
        try (var api = where.api(context)) {
            var chosen = where.cluster(api);
            var rules = SwarmRules.of(chosen.json(), runbooks);
            context.terminal().text(Documents.yaml(rules.file()));
            rules.problems().forEach(problem -> context.terminal().say("swarm: " + problem));
            return rules.problems().isEmpty() ? ExitCode.OK : ExitCode.FAILED;
        }
    }

    @Command(name = "dashboards", description = {
        "Print the Grafana dashboards as a sequence of JSON documents. They work for any swarm, and this command needs no running swarm.",
        "For example: swarm monitoring dashboards --to grafana/dashboards"})
    void dashboards(
            @Option(names = "--to", paramLabel = "DIR", description = "Write a file for each dashboard into this folder instead.") @Nullable Path to) {
        Dashboards.general().forEach((name, json) -> {
            if (to == null) {
                context.terminal().text(json);
            } else {
                write(to.resolve(name), json);
            }
        });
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
