package io.claudeflow.swarm.cli.resource;

import io.claudeflow.swarm.cli.options.NamespaceOptions;
import io.claudeflow.swarm.cli.process.CommandContext;
import io.claudeflow.swarm.client.resource.Selection;
import java.util.List;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code swarm get}. */
@Command(name = "get", description = "List resources of any kind in kubectl's format; -w watches for changes.")
public final class GetCommand implements Callable<Integer> {
    private final CommandContext context;
    @Mixin
    private NamespaceOptions where = new NamespaceOptions();
    @Parameters(arity = "1..*", paramLabel = "WHAT", description = "A resource type (swarmclusters or swc, pods, …), several types (swc,swa) or 'swarm' for all four swarm kinds, optionally followed by names. Also accepts type/name.")
    private List<String> words = List.of();
    @Option(names = {"-w", "--watch"}, description = "Keep printing changes until Ctrl-C.")
    private boolean watch;
    @Option(names = {"-o",
        "--output"}, paramLabel = "FORMAT", defaultValue = "table", converter = OutputConverter.class, description = "${COMPLETION-CANDIDATES}. Default: table.")
    private Output output = Output.TABLE;
    @Option(names = {"-A", "--all-namespaces"}, description = "List across all namespaces.")
    private boolean allNamespaces;
    @Option(names = {"-l",
        "--selector"}, paramLabel = "LABELS", description = "List only resources with these labels, for example a=b,c!=d.")
    private @Nullable String selector;

    public GetCommand(CommandContext context) {
        this.context = context;
    }

    @Override
    public Integer call() throws InterruptedException {
        try (var api = where.server.open(context)) {
            var selection = Selection.of(api, words, allNamespaces ? null : where.of(api), selector);
            return watch
                    ? new WatchPrinter(api, context.terminal()).print(selection, output)
                    : new ListPrinter(api, context.terminal()).print(selection, output);
        }
    }
}
