package io.claudeflow.swarm.neural.sync;

import io.claudeflow.swarm.kit.error.SwarmException;
import io.claudeflow.swarm.neural.inference.InferenceService;
import io.claudeflow.swarm.neural.model.Comparison;
import io.claudeflow.swarm.neural.model.ModelRegistry;
import io.claudeflow.swarm.neural.model.NeuralCodes;
import io.claudeflow.swarm.neural.model.ServedModel;
import io.claudeflow.swarm.neural.replication.ReplicaReply;
import io.claudeflow.swarm.neural.training.Dataset;
import io.claudeflow.swarm.neural.training.Learner;
import io.claudeflow.swarm.neural.training.Trainer;
import io.claudeflow.swarm.neural.work.Deadline;

/** A replica's part in a round. */
public record Participant(ModelRegistry models, SampleStore samples, Learner learner, Trainer trainer,
        InferenceService inference) {
    public ReplicaReply.Contribution contribute(String model) {
        var serving = models.serving(model);
        var data = data(serving);
        return new ReplicaReply.Contribution(model, serving.version().digest(),
                learner.statistics(data, Dataset.Part.TRAINING),
                learner.statistics(data, Dataset.Part.VALIDATION));
    }

    public Comparison compare(String model, byte[] file) {
        var serving = models.serving(model);
        return trainer.compare(data(serving), file, serving.version().number(),
                inference.predictor(serving, new Deadline(Deadline.USUAL)));
    }

    private Dataset data(ServedModel model) {
        return samples.of(model)
                .orElseThrow(() -> new SwarmException(NeuralCodes.CONFLICT, "too few samples of " + model.name()));
    }
}
