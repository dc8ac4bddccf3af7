package io.claudeflow.swarm.cli.job;

import io.claudeflow.swarm.cli.carry.CarryOver;
import io.claudeflow.swarm.cli.llm.ModelArguments;
import io.claudeflow.swarm.cli.process.CommandContext;
import io.claudeflow.swarm.cli.up.AutoStart;
import io.claudeflow.swarm.client.kube.KubeApi;
import io.claudeflow.swarm.client.target.SwarmSelection;
import io.claudeflow.swarm.client.task.Clusters;
import io.claudeflow.swarm.jobs.models.ModelList;
import io.claudeflow.swarm.jobs.models.ModelOffers;
import io.claudeflow.swarm.jobs.models.ModelSelection;
import io.claudeflow.swarm.jobs.models.ModelSetting;
import io.claudeflow.swarm.jobs.models.WantedModel;
import io.claudeflow.swarm.jobs.run.SwarmSource;
import java.nio.file.Files;
import java.util.List;
import java.util.Optional;
import picocli.CommandLine.Option;

/** Names the models of a job, and makes the selected swarm ready for them. */
public final class ModelOptions {
    private final ModelArguments arguments = new ModelArguments();

    @Option(names = "--model", paramLabel = "PROVIDER/MODEL", description = "Use this model, and connect it if the swarm lacks it. May be repeated, the cheapest first. With --endpoint, give only its name. Default: the swarm's.")
    void names(List<String> all) {
        arguments.names(all);
    }

    @Option(names = "--endpoint", paramLabel = "URL", description = "Any compatible server for the --model before it.")
    void endpoints(List<String> all) {
        arguments.endpoints(all);
    }

    @Option(names = "--key-env", paramLabel = "NAME", description = "The environment variable with the key for the --model before it.")
    void keyVariables(List<String> all) {
        arguments.keyVariables(all);
    }

    @Option(names = "--context", paramLabel = "TOKENS", description = "The size of the context of the --model before it, for servers that cut long prompts. The swarm remembers it. Default: Ollama is asked.")
    void contexts(List<String> all) {
        arguments.contexts(all);
    }

    /** The names as they were typed, for a dry run. Throws Invalid. */
    List<String> typedNames() {
        return arguments.models().stream().map(WantedModel::name).toList();
    }

    /** @param selected names of the swarm's models that replace the options for one job, and connect nothing; empty: none */
    public SwarmSource source(CommandContext context, SwarmSelection where, List<String> selected) {
        return _ -> prepare(context, where, selected);
    }

    /**
     * Starts the local swarm if it is selected and does not run, connects the models, and prints both. Call it after the other options have
     * been checked, and not for a dry run. Overlapping calls of the MCP server take turns here.
     */
    private synchronized SwarmSource.Ready prepare(CommandContext context, SwarmSelection where, List<String> selected)
            throws InterruptedException {
        var local = where.localData(context);
        var wanted = arguments.models();
        var contextOfDefault = wanted.isEmpty() ? arguments.contextOfDefault() : null;
        boolean isNew = local.filter(data -> !Files.exists(data.kubeconfig())).isPresent();
        if (wanted.isEmpty() && isNew) {
            // A new swarm has no model, so nothing is started without one.
            wanted = List.of(ModelOffers.ask(context).withContext(contextOfDefault));
        }
        wanted.stream().filter(model -> isNew || !model.isOnlyName()).forEach(model -> model.choice(context));
        var start = local.map(data -> new AutoStart(context, data));
        if (start.isPresent()) {
            start.get().ensureRunning();
        }
        var target = where.target(context);
        try (var api = KubeApi.open(target)) {
            var chosen = new Clusters(api, where.namespaceOr(api.namespace())).choose(where.cluster());
            var carry = start.isPresent()
                    ? CarryOver.into(chosen, api, context.terminal())
                    : Optional.<CarryOver>empty();
            if (carry.isPresent()) {
                chosen = carry.get().withModel();
            }
            if (wanted.isEmpty() && !ModelSetting.exists(chosen)) {
                wanted = List.of(ModelOffers.ask(context).withContext(contextOfDefault));
            }
            if (wanted.isEmpty() && contextOfDefault != null) {
                wanted = List.of(new WantedModel(new ModelList(chosen).onlyDefault()).withContext(contextOfDefault));
            }
            var names = new ModelList(chosen).defaults();
            if (!wanted.isEmpty()) {
                // Before the wait for the pods, so that those of a new swarm start with the model and need no restart.
                var connected = new ModelSelection(context, api, chosen, local.isPresent()).select(wanted);
                chosen = connected.cluster();
                names = connected.names();
            }
            var list = new ModelList(chosen);
            if (!selected.isEmpty()) {
                names = list.select(selected);
            }
            if (start.isPresent()) {
                start.get().awaitReady(api, chosen);
            }
            if (carry.isPresent()) {
                carry.get().memory();
            }
            context.terminal()
                    .say("Using the SwarmCluster " + chosen.name()
                            + local.map(data -> " in " + data.path()).orElseGet(() -> " at " + api.address())
                            + ", with " + list.describe(names) + ".");
            return new SwarmSource.Ready(where, names);
        }
    }
}
