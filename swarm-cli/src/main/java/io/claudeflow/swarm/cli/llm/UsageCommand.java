package io.claudeflow.swarm.cli.llm;

import io.claudeflow.swarm.cli.options.PersonOptions;
import io.claudeflow.swarm.cli.options.ServiceOptions;
import io.claudeflow.swarm.cli.options.TextOrJson;
import io.claudeflow.swarm.cli.process.CommandContext;
import io.claudeflow.swarm.client.caller.ExitCode;
import io.claudeflow.swarm.client.task.Services;
import io.claudeflow.swarm.jobs.models.UsageReport;
import java.time.Instant;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code swarm usage}. */
@Command(name = "usage", description = {
    "Show the tokens and the cost of language models by model, person and task, and what is left of the budget.",
    "It lists the 100 tasks that have used the most, of those that the hive-mind still keeps. The summary and the models are always those of the whole swarm."})
public final class UsageCommand implements Callable<Integer> {
    private final CommandContext context;

    @Mixin
    private PersonOptions by = new PersonOptions();

    @Mixin
    private ServiceOptions where = new ServiceOptions();

    @Option(names = {"-o",
        "--output"}, paramLabel = "FORMAT", defaultValue = "text", description = "text or json. Default: text.")
    private TextOrJson output = TextOrJson.text;

    public UsageCommand(CommandContext context) {
        this.context = context;
    }

    @Override
    public Integer call() throws InterruptedException {
        try (var api = where.api(context)) {
            var cluster = where.cluster(api);
            try (var hivemind = Services.hivemind(api, cluster)) {
                var report = UsageReport.of(hivemind.get(UsageReport.path(by.of(api))), cluster, Instant.now());
                if (output == TextOrJson.json) {
                    context.terminal().line(report.toPrettyString());
                } else {
                    UsagePrinter.print(report, context.terminal());
                }
                return ExitCode.OK;
            }
        }
    }
}
