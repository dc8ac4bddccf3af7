package io.claudeflow.swarm.neural.adapter.http;

import io.claudeflow.swarm.kit.text.EnumNames;
import io.claudeflow.swarm.mesh.neural.DeclaredModel;
import io.claudeflow.swarm.neural.model.Comparison;
import io.claudeflow.swarm.neural.model.ModelRegistry;
import io.claudeflow.swarm.neural.model.ModelType;
import io.claudeflow.swarm.neural.model.Signature;
import io.claudeflow.swarm.neural.training.TrainingService;
import java.time.Instant;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/** A model in the HTTP API. */
record ModelResponse(String name, String type, String path, Set<String> agents, String state, String problem,
        List<Version> versions, @Nullable Progress training) {
    /** @param percent its share of the requests */
    record Version(int number, int percent, String sha256, String origin, Instant created, Signature signature,
            @Nullable Comparison comparison) {}

    record Progress(String state, int epoch, int epochs, @Nullable Double validationError,
            @Nullable Comparison comparison, @Nullable String problem) {}

    static ModelResponse of(DeclaredModel model, ModelRegistry models, TrainingService trainings) {
        var status = models.status(model);
        var history = models.history(model.name());
        var versions = history.versions()
                .stream()
                .map(one -> new Version(one.number(), history.percent(one), one.digest(), one.origin(), one.created(),
                        one.signature(), one.comparison()))
                .toList();
        var progress = trainings.of(model.name())
                .map(last -> new Progress(EnumNames.pascal(last.state()), last.epoch(), last.epochs(),
                        last.validationError(), last.comparison(), last.problem()));
        return new ModelResponse(model.name(), ModelType.of(model.type()).word(), model.shownPath(),
                new TreeSet<>(model.agents()), EnumNames.pascal(status.state()), status.problem(), versions,
                progress.orElse(null));
    }
}
