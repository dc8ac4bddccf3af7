package io.claudeflow.swarm.jobs.run;

import io.claudeflow.swarm.client.caller.Caller;
import io.claudeflow.swarm.client.kube.KubeApi;
import io.claudeflow.swarm.client.kube.KubeObject;
import io.claudeflow.swarm.client.selection.DataDirectory;
import io.claudeflow.swarm.client.selection.SwarmSelection;
import io.claudeflow.swarm.client.task.Clusters;
import io.claudeflow.swarm.jobs.models.ModelList;
import io.claudeflow.swarm.jobs.models.ModelOffers;
import io.claudeflow.swarm.jobs.models.ModelSelection;
import io.claudeflow.swarm.jobs.models.ModelSetting;
import io.claudeflow.swarm.jobs.models.WantedModel;
import java.nio.file.Files;
import java.util.List;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * The source of a swarm that gets the models of a job. It starts the swarm if that is a local one, connects the models that the swarm lacks, and asks
 * the caller for a model if there is none.
 *
 * @param wanted the job's models, the cheapest first; empty: the swarm's default
 * @param contextOfDefault a new size of the context for the swarm's default model; null: the size stays
 * @param selected names of the swarm's models that the job uses instead of the wanted ones; empty: none
 * @param starts gives the start of the local swarm in a directory
 */
public record ModelSwarm(SwarmSelection where, List<WantedModel> wanted, @Nullable Integer contextOfDefault,
        List<String> selected, Function<DataDirectory, LocalStart> starts) implements SwarmSource {
    public ModelSwarm {
        wanted = List.copyOf(wanted);
        selected = List.copyOf(selected);
    }

    @Override
    public Ready prepare(Caller caller) throws InterruptedException {
        var local = where.localData(caller);
        boolean isNew = local.filter(data -> !Files.exists(data.kubeconfig())).isPresent();
        // A new swarm has no model, so nothing is started without one.
        var named = wanted.isEmpty() && isNew ? ask(caller) : wanted;
        named.stream().filter(model -> isNew || !model.isOnlyName()).forEach(model -> model.choice(caller));
        var start = local.map(starts).orElse(null);
        if (start != null) {
            start.ensureRunning();
        }
        try (var api = KubeApi.open(where.target(caller))) {
            var cluster = new Clusters(api, where.namespaceOr(api.namespace())).choose(where.cluster());
            if (start != null) {
                cluster = start.inheritModels(api, cluster);
            }
            var models = named.isEmpty() ? withoutNames(cluster, caller) : named;
            // This comes before the wait for the pods, so that the pods of a new swarm start with the model and need no restart.
            var connected = models.isEmpty()
                    ? new ModelSelection.Selected(cluster, new ModelList(cluster).defaults())
                    : new ModelSelection(caller, api, cluster, local.isPresent()).select(models);
            var list = new ModelList(connected.cluster());
            var names = selected.isEmpty() ? connected.names() : list.select(selected);
            if (start != null) {
                start.awaitReady(api, connected.cluster());
            }
            caller.listener()
                    .say("Using the SwarmCluster " + cluster.name()
                            + local.map(data -> " in " + data.path()).orElseGet(() -> " at " + api.address())
                            + ", with " + list.describe(names) + ".");
            return new Ready(where, names);
        }
    }

    /** Returns the model that has to be connected or changed although the job names none. */
    private List<WantedModel> withoutNames(KubeObject cluster, Caller caller) {
        if (!ModelSetting.exists(cluster)) {
            return ask(caller);
        }
        return contextOfDefault == null
                ? List.of()
                : List.of(new WantedModel(new ModelList(cluster).onlyDefault()).withContext(contextOfDefault));
    }

    private List<WantedModel> ask(Caller caller) {
        return List.of(ModelOffers.ask(caller).withContext(contextOfDefault));
    }
}
