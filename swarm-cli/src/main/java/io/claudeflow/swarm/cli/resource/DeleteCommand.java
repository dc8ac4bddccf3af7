package io.claudeflow.swarm.cli.resource;

import io.claudeflow.swarm.cli.options.DurationConverter;
import io.claudeflow.swarm.cli.options.NamespaceOptions;
import io.claudeflow.swarm.cli.process.CommandContext;
import io.claudeflow.swarm.client.caller.ExitCode;
import io.claudeflow.swarm.client.caller.Usage;
import io.claudeflow.swarm.client.kube.KubeApi;
import io.claudeflow.swarm.client.kube.KubeObject;
import io.claudeflow.swarm.client.kube.PagedList;
import io.claudeflow.swarm.client.resource.Deletion;
import io.claudeflow.swarm.client.resource.Selection;
import io.claudeflow.swarm.client.yaml.ManifestReader;
import io.claudeflow.swarm.kit.config.Durations;
import io.claudeflow.swarm.kit.error.ErrorCode;
import io.claudeflow.swarm.kit.error.SwarmException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code swarm delete}. */
@Command(name = "delete", description = "Delete resources, and wait until they are gone.")
public final class DeleteCommand implements Callable<Integer> {
    private final CommandContext context;
    @Mixin
    private NamespaceOptions where = new NamespaceOptions();
    @Parameters(arity = "0..*", paramLabel = "WHAT", description = "The resources to delete, as 'type name…' or 'type/name…'.")
    private List<String> words = List.of();
    @Option(names = {"-f",
        "--filename"}, arity = "1..*", paramLabel = "FILE", description = "Delete the resources defined in these files instead.")
    private List<String> files = List.of();
    @Option(names = {"-l",
        "--selector"}, paramLabel = "LABELS", description = "Delete the resources with these labels.")
    private @Nullable String selector;
    @Option(names = "--all", description = "Delete all resources of the given type in the namespace.")
    private boolean all;
    @Option(names = "--no-wait", description = "Do not wait until the resources are gone.")
    private boolean noWait;
    @Option(names = "--ignore-not-found", description = "Do not fail if a resource does not exist.")
    private boolean ignoreMissing;
    @Option(names = "--timeout", paramLabel = "TIME", defaultValue = "2m", description = "How long to wait. Default: 2m.", converter = DurationConverter.class)
    private Duration timeout = Duration.ofMinutes(2);

    public DeleteCommand(CommandContext context) {
        this.context = context;
    }

    @Override
    public Integer call() {
        Usage.require(words.isEmpty() != files.isEmpty(),
                "name what to delete: either type/name (swarm delete swarmtask/word-count) or -f FILE");
        try (var api = where.server.open(context)) {
            int exit = ExitCode.OK;
            var deleted = new ArrayList<Deletion>();
            for (var deletion : files.isEmpty() ? named(api) : ofFiles(api)) {
                try {
                    if (deletion.start(api)) {
                        deleted.add(deletion);
                        context.terminal().line(deletion.name() + " deleted");
                    } else if (!ignoreMissing) {
                        context.terminal().say("swarm: " + deletion.name() + " not found");
                        exit = ExitCode.NOT_FOUND;
                    }
                } catch (SwarmException e) {
                    context.terminal().say("swarm: " + deletion.name() + ": " + e.getMessage());
                    exit = ExitCode.of(e.code());
                }
            }
            if (!noWait) {
                Deletion.await(api, deleted, timeout, "the --timeout of " + Durations.format(timeout));
            }
            return exit;
        }
    }

    private List<Deletion> named(KubeApi api) {
        var selection = Selection.of(api, words, where.of(api), selector);
        var deletions = new ArrayList<Deletion>();
        for (var target : selection.targets()) {
            var name = target.name();
            if (name != null) {
                deletions.add(new Deletion(target.type(), where.of(api), name));
                continue;
            }
            Usage.require(all || selector != null, "name which " + target.type().plural()
                    + " to delete, or say --all or -l LABELS");
            for (var item : new PagedList(api, selection.path(target), selection.query(target)).outlines()
                    .path("items")) {
                deletions.add(new Deletion(target.type(), where.of(api), new KubeObject(item).name()));
            }
        }
        return deletions;
    }

    private List<Deletion> ofFiles(KubeApi api) {
        var discovery = io.claudeflow.swarm.client.kube.Discovery.of(api);
        var deletions = new ArrayList<Deletion>();
        for (var manifest : new ManifestReader(context).read(files).reversed()) {
            var type = discovery.byKind(manifest.apiVersion(), manifest.kind())
                    .orElseThrow(() -> new SwarmException(ErrorCode.INVALID, manifest.place("kind")
                            + ": the API server does not know " + manifest.apiVersion() + " " + manifest.kind()));
            deletions.add(new Deletion(type, manifest.namespace().isEmpty() ? where.of(api) : manifest.namespace(),
                    manifest.name()));
        }
        return deletions;
    }
}
