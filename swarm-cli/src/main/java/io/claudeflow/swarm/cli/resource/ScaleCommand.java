package io.claudeflow.swarm.cli.resource;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import io.claudeflow.swarm.cli.options.NamespaceOptions;
import io.claudeflow.swarm.cli.process.CommandContext;
import io.claudeflow.swarm.client.caller.ExitCode;
import io.claudeflow.swarm.client.caller.Usage;
import io.claudeflow.swarm.client.resource.ResourceWords;
import io.claudeflow.swarm.client.resource.Selection;
import java.util.List;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code swarm scale}. */
@Command(name = "scale", description = "Set the number of agents of a SwarmCluster, or the number of pods of a Deployment or StatefulSet.")
public final class ScaleCommand implements Callable<Integer> {
    private final CommandContext context;
    @Mixin
    private NamespaceOptions where = new NamespaceOptions();
    @Parameters(arity = "1..2", paramLabel = "WHAT", description = "The resource to scale, as type/name, for example swarmcluster/research-swarm.")
    private List<String> words = List.of();
    @Option(names = "--replicas", required = true, paramLabel = "N", description = "The number of agents or pods.")
    private int replicas;

    public ScaleCommand(CommandContext context) {
        this.context = context;
    }

    @Override
    public Integer call() {
        Usage.require(replicas >= 0, "--replicas " + replicas + " is not allowed: use 0 or more");
        ResourceWords.one(words);
        try (var api = where.server.open(context)) {
            var target = Selection.of(api, words, where.of(api), null).targets().getFirst();
            Usage.require(target.type().subresources().contains("scale"), target.type().plural()
                    + " cannot be scaled; swarmclusters, deployments and statefulsets can");
            var body = JsonNodeFactory.instance.objectNode();
            body.putObject("spec").put("replicas", replicas);
            var name = String.valueOf(target.name());
            api.patch(target.type().path(where.of(api), name) + "/scale", body);
            context.terminal().line(target.type().qualifiedSingular() + "/" + name + " scaled");
            return ExitCode.OK;
        }
    }
}
