package io.claudeflow.swarm.neural.sync;

import io.claudeflow.swarm.mesh.neural.DeclaredModel;
import io.claudeflow.swarm.neural.model.ModelRegistry;
import io.claudeflow.swarm.neural.model.ModelVersion;
import io.claudeflow.swarm.neural.model.ServedModel;
import io.claudeflow.swarm.neural.port.ModelStore;
import io.claudeflow.swarm.neural.training.Dataset;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;

/** The samples that were handed to this replica, on its volume. The oldest ones make room for new ones. */
public final class SampleStore {
    static final ModelStore.Document<Samples> DOCUMENT = new ModelStore.Document<>("samples", Samples.class);

    private final ModelStore store;
    private final ModelRegistry models;
    /** A cache, so that a round without new samples need not read them. */
    private final Map<String, Summary> summaries = new HashMap<>();

    record Samples(String revision, Dataset data) {}

    /** @param revision empty: there are too few samples for that version */
    private record Summary(ModelVersion serving, Optional<String> revision) {}

    public SampleStore(ModelStore store, ModelRegistry models) {
        this.store = store;
        this.models = models;
    }

    public synchronized void add(String model, Dataset data) {
        replace(model, data.after(read(model).map(Samples::data).orElse(null)));
    }

    public synchronized void replace(String model, Dataset data) {
        store.write(model, DOCUMENT, new Samples(UUID.randomUUID().toString(), data));
        summaries.remove(model);
    }

    /** The samples for a model like that version, if there are enough. */
    public Optional<Dataset> of(ServedModel model) {
        return read(model.name()).flatMap(samples -> samples.data().fitted(model.version()));
    }

    /** Changes whenever samples are added; only of models that have enough. */
    public synchronized Map<String, String> revisions() {
        var names = models.list(null)
                .stream()
                .map(DeclaredModel::name)
                .filter(name -> !models.history(name).versions().isEmpty())
                .toList();
        summaries.keySet().retainAll(names);
        var revisions = new HashMap<String, String>();
        for (var name : names) {
            var serving = models.serving(name).version();
            var summary = summaries.get(name);
            if (summary == null || !summary.serving().equals(serving)) {
                summary = new Summary(serving, read(name).filter(samples -> samples.data().fitted(serving).isPresent())
                        .map(Samples::revision));
                summaries.put(name, summary);
            }
            summary.revision().ifPresent(revision -> revisions.put(name, revision));
        }
        return revisions;
    }

    private Optional<Samples> read(String model) {
        return store.read(model, DOCUMENT);
    }
}
