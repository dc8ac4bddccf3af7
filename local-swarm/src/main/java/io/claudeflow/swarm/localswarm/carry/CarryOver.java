package io.claudeflow.swarm.localswarm.carry;

import io.claudeflow.swarm.client.caller.Listener;
import io.claudeflow.swarm.client.caller.Phrases;
import io.claudeflow.swarm.client.kube.KubeApi;
import io.claudeflow.swarm.client.kube.KubeObject;
import io.claudeflow.swarm.client.task.Clusters;
import io.claudeflow.swarm.client.task.Services;
import io.claudeflow.swarm.client.task.TaskPaths;
import io.claudeflow.swarm.jobs.corrections.CorrectionStore;
import io.claudeflow.swarm.jobs.models.ModelList;
import io.claudeflow.swarm.jobs.models.ModelRollout;
import io.claudeflow.swarm.jobs.models.ModelSetting;
import io.claudeflow.swarm.kit.error.SwarmException;
import io.claudeflow.swarm.mesh.hivemind.ItemSettings;
import java.time.Duration;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * Gives a SwarmCluster of a local swarm the model and the memory of the fallback cluster whose place it takes. The fallback cluster stays as it is. Annotations
 * record what is done, so a later command completes what was interrupted, and brings back nothing that the user has removed. Blocks.
 */
public record CarryOver(KubeApi api, KubeObject from, KubeObject to, Listener listener) {
    private static final String ENTRIES = "swarm.claudeflow.io/entries-carried-at";
    private static final String CORRECTIONS = "swarm.claudeflow.io/corrections-carried-at";
    private static final Duration READY_WITHIN = Duration.ofMinutes(5);
    private static final Duration POLL_INTERVAL = Duration.ofMillis(250);

    /** Returns nothing unless the given cluster replaces a fallback cluster. */
    public static Optional<CarryOver> into(KubeObject cluster, KubeApi api, Listener listener) {
        return new Clusters(api, cluster.namespace()).replacedBy(cluster)
                .map(fallback -> new CarryOver(api, fallback, cluster, listener));
    }

    /** Returns whether the cluster has got a model, for which its pods restart. */
    public boolean model() {
        if (hasModels(to) || !ModelSetting.exists(from)) {
            return false;
        }
        boolean carried = new ModelSetting(api).carry(from, to);
        listener.say(carried
                ? to.name() + " takes over the models of " + from.name() + ", with their keys and prices: "
                        + new ModelList(from).summary() + "."
                : to.name() + " keeps its own model. The answers of " + from.name()
                        + " are reused only with the same model, settings and Secret.");
        return carried;
    }

    /** As {@link #model}, but returns the cluster when its pods have that model. */
    public KubeObject withModel() throws InterruptedException {
        return model()
                ? new ModelRollout(api, to.namespace(), to.name()).await(READY_WITHIN, listener)
                : new Clusters(api, to.namespace()).choose(to.name());
    }

    /** Copies the memory. A failure is only a warning, because the cluster also works without the earlier entries. */
    public void memory() throws InterruptedException {
        try {
            if (hasEntries(to)) {
                report(Map.of("corrected item", corrections(to)));
            } else if (hasMemory(from) && !hasMemory(to)) {
                listener.warn(to.name() + " has no memory, so the kept answers and corrections stay in " + from.name()
                        + "; to take them over, give it spec.memory");
            } else if (hasMemory(from)) {
                everything(awaitMemory(to));
            }
        } catch (SwarmException e) {
            listener.warn("the kept answers and corrections of " + from.name() + " are not all carried over to "
                    + to.name() + ", so items may be paid for again: " + e.getMessage()
                    + ". The next job tries again; to use the earlier swarm, add --cluster " + from.name());
        }
    }

    private void everything(KubeObject ready) throws InterruptedException {
        var old = awaitMemory(from);
        // What a running step keeps later is copied by the next job.
        boolean working = api.list(TaskPaths.collection(old.namespace(), "swarmagents"))
                .stream()
                .anyMatch(agent -> agent.text("status.clusterUid").equals(old.uid())
                        && agent.number("status.running", 0) > 0);
        var counts = new LinkedHashMap<String, Integer>();
        counts.put("corrected item", corrections(ready));
        try (var source = Services.memory(api, old); var target = Services.memory(api, ready)) {
            var copy = new MemoryCopy(source, target, listener);
            counts.put("kept answer", copy.generated(ItemSettings.REUSE_NAMESPACE));
            counts.put("finding", copy.findings(source.knowledge(), target.knowledge()));
            counts.put("other value", copy.ownEntries());
        }
        if (!working) {
            mark(ENTRIES, Instant.now());
        }
        report(counts);
    }

    /** The tables of the earlier cluster can still be corrected, so each job looks for new corrections. */
    private int corrections(KubeObject ready) throws InterruptedException {
        var now = Instant.now();
        try (var source = Services.memory(api, from)) {
            var earlier = new CorrectionStore(source, api.person())
                    .since(hasCorrectionsUntil(to));
            if (!earlier.isEmpty()) {
                try (var target = Services.memory(api, ready)) {
                    new CorrectionStore(target, api.person()).add(earlier);
                }
                mark(CORRECTIONS, now);
            }
            return earlier.size();
        }
    }

    private void report(Map<String, Integer> counts) {
        var carried = counts.entrySet()
                .stream()
                .filter(count -> count.getValue() > 0)
                .map(count -> Phrases.counted(count.getValue(), count.getKey()))
                .collect(Collectors.joining(", "));
        if (!carried.isEmpty()) {
            listener.say("Carried over from " + from.name() + " to " + to.name() + ": " + carried + ".");
        }
    }

    private void mark(String annotation, Instant time) {
        api.annotate(TaskPaths.clusters(to.namespace()) + "/" + to.name(), annotation, time.toString());
    }

    static boolean hasModels(KubeObject cluster) {
        return cluster.map("metadata.annotations").containsKey(ModelSetting.CARRIED_FROM);
    }

    static boolean hasEntries(KubeObject cluster) {
        return cluster.map("metadata.annotations").containsKey(ENTRIES);
    }

    static Instant hasCorrectionsUntil(KubeObject cluster) {
        var time = cluster.map("metadata.annotations").get(CORRECTIONS);
        return time == null ? Instant.EPOCH : Instant.parse(time);
    }

    private static boolean hasMemory(KubeObject cluster) {
        return cluster.json().at("/spec/memory").isObject() || cluster.json().at("/spec/hiveMind/enabled").asBoolean();
    }

    /** Returns the cluster as it is then. After the time is over, the first request reports what is missing. */
    private KubeObject awaitMemory(KubeObject cluster) throws InterruptedException {
        var end = Instant.now().plus(READY_WITHIN);
        for (int polls = 0;; polls++) {
            var present = new Clusters(api, cluster.namespace()).choose(cluster.name());
            if (present.holds("MemoryReady") || Instant.now().isAfter(end)) {
                return present;
            } else if (polls == 0) {
                listener.say("Waiting for the memory of " + cluster.name() + ", to carry over the kept answers…");
            }
            Thread.sleep(POLL_INTERVAL);
        }
    }
}
