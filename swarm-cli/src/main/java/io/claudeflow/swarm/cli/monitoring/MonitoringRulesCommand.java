package io.claudeflow.swarm.cli.monitoring;

import io.claudeflow.swarm.cli.options.ServiceOptions;
import io.claudeflow.swarm.cli.process.CommandContext;
import io.claudeflow.swarm.client.caller.ExitCode;
import io.claudeflow.swarm.client.yaml.Documents;
import io.claudeflow.swarm.kit.error.ErrorCode;
import io.claudeflow.swarm.kit.error.SwarmException;
import io.claudeflow.swarm.spec.monitoring.SwarmRules;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code swarm monitoring rules}. */
@Command(name = "rules", description = {
    "Print a Prometheus rule file with the default alerts of a swarm and those of its spec.monitoring.alertRules.",
    "An invalid rule is skipped and reported, and the exit code is 1."})
public final class MonitoringRulesCommand implements Callable<Integer> {
    private final CommandContext context;

    @Mixin
    private ServiceOptions where = new ServiceOptions();

    @Option(names = "--runbook-url", paramLabel = "URL", description = "The URL of docs/operating/alerts.md; each alert links to it.")
    private String runbooks = SwarmRules.RUNBOOKS;

    public MonitoringRulesCommand(CommandContext context) {
        this.context = context;
    }

    @Override
    public Integer call() {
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
}
