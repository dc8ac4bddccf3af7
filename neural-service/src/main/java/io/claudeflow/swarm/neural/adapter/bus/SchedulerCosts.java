package io.claudeflow.swarm.neural.adapter.bus;

import io.claudeflow.swarm.mesh.hivemind.HivemindCommand;
import io.claudeflow.swarm.mesh.hivemind.HivemindLeader;
import io.claudeflow.swarm.mesh.hivemind.HivemindReply;
import io.claudeflow.swarm.mesh.hivemind.StepDuration;
import io.claudeflow.swarm.mesh.neural.NeuralCommand;
import io.claudeflow.swarm.neural.assignment.CostTable;
import io.claudeflow.swarm.neural.assignment.RecentSteps;
import io.claudeflow.swarm.neural.inference.InferenceService;
import io.claudeflow.swarm.neural.model.BuiltInModels;
import io.claudeflow.swarm.neural.model.ModelRegistry;
import io.claudeflow.swarm.neural.sync.SampleStore;
import io.claudeflow.swarm.neural.training.Dataset;
import io.claudeflow.swarm.neural.training.OutcomeDataset;
import io.claudeflow.swarm.neural.work.Deadline;
import java.time.Duration;
import java.util.List;

/** Turns the durations of the swarm's steps into samples, and what was learned from them into costs for the scheduler. Blocks. */
public final class SchedulerCosts {
    private static final String MODEL = BuiltInModels.TASK_COSTS;

    private final HivemindLeader hivemind;
    private final ModelRegistry models;
    private final SampleStore samples;
    private final InferenceService inference;
    private final RecentSteps recent = new RecentSteps();
    private List<StepDuration> steps = List.of();

    public SchedulerCosts(HivemindLeader hivemind, ModelRegistry models, SampleStore samples,
            InferenceService inference) {
        this.hivemind = hivemind;
        this.models = models;
        this.samples = samples;
        this.inference = inference;
    }

    void collect() {
        var read = hivemind.ask(new HivemindCommand.ReadDurations(), HivemindReply.StepDurations.class).await().steps();
        var now = recent.update(read);
        if (now.size() >= OutcomeDataset.MIN_OUTCOMES && !now.equals(steps)) {
            models.serve(models.find(MODEL, null), null).await();
            samples.replace(MODEL, new OutcomeDataset(now.stream()
                    .map(step -> new OutcomeDataset.Outcome(CostTable.task(step),
                            new NeuralCommand.Agent(step.agent(), step.agentType(), step.load()), step.seconds()))
                    .toList()));
            steps = now;
        }
    }

    void publish(Duration lifetime) {
        if (steps.isEmpty()) {
            return;
        }
        var model = models.serve(models.find(MODEL, null), null).await();
        var table = CostTable.of(inference.predictor(model, new Deadline(Deadline.USUAL)), steps,
                steps.subList(Dataset.Part.HELD_OUT.begin(steps.size()), steps.size()));
        hivemind.ask(new HivemindCommand.SetCosts(MODEL + " version " + model.version().number(), table, lifetime),
                HivemindReply.Committed.class).await();
    }
}
