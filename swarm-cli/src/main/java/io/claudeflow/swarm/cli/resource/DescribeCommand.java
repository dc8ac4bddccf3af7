package io.claudeflow.swarm.cli.resource;

import io.claudeflow.swarm.cli.options.NamespaceOptions;
import io.claudeflow.swarm.cli.process.CommandContext;
import io.claudeflow.swarm.client.caller.ExitCode;
import io.claudeflow.swarm.client.resource.Selection;
import java.util.List;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** {@code swarm describe}. */
@Command(name = "describe", description = "Show the details of a resource: spec, status, conditions and Events.")
public final class DescribeCommand implements Callable<Integer> {
    private final CommandContext context;
    @Mixin
    private NamespaceOptions where = new NamespaceOptions();
    @Parameters(arity = "1..*", paramLabel = "WHAT", description = "The resources to show, as 'type/name' or 'type name…'.")
    private List<String> words = List.of();

    public DescribeCommand(CommandContext context) {
        this.context = context;
    }

    @Override
    public Integer call() {
        try (var api = where.server.open(context)) {
            var namespace = where.of(api);
            var description = new Description(api, context.terminal());
            boolean further = false;
            for (var target : Selection.of(api, words, namespace, null).targets()) {
                for (var object : description.objects(target, namespace)) {
                    if (further) {
                        context.terminal().line("");
                    }
                    description.print(object);
                    further = true;
                }
            }
            return ExitCode.OK;
        }
    }
}
