package io.claudeflow.swarm.neural.adapter.bus;

import io.claudeflow.swarm.kit.app.WorkerPool;
import io.claudeflow.swarm.kit.bus.Bus;
import io.claudeflow.swarm.mesh.hivemind.HivemindChannels;
import io.claudeflow.swarm.mesh.neural.DeclaredModel;
import io.claudeflow.swarm.mesh.neural.NeuralChannels;
import io.claudeflow.swarm.mesh.neural.NeuralCommand;
import io.claudeflow.swarm.mesh.neural.NeuralEvent;
import io.claudeflow.swarm.mesh.neural.NeuralReply;
import io.claudeflow.swarm.neural.command.CommandHandler;
import io.claudeflow.swarm.neural.model.ModelRegistry;
import io.claudeflow.swarm.neural.series.LoadHistory;
import io.claudeflow.swarm.neural.training.SeriesDataset;
import io.claudeflow.swarm.neural.training.Training;
import io.claudeflow.swarm.neural.training.TrainingService;
import io.claudeflow.swarm.neural.work.Deadline;
import io.vertx.core.Future;
import java.time.InstantSource;
import java.util.Arrays;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Records the swarm's load from the states that the hive-mind publishes, reports its anomalies, and trains its forecaster. */
public final class LoadMonitor {
    private static final Logger LOG = LoggerFactory.getLogger(LoadMonitor.class);
    /** In steps of the history. The load is checked every minute after the first half hour, and its model is trained every hour. */
    private static final int CHECK_EVERY = 6;
    private static final int TRAIN_EVERY = 360;
    private static final int FIRST_CHECK = 180;
    /** A deviation of fewer tasks or agents than this is not reported, however quiet the swarm was. */
    private static final double MIN_SURPRISE = 3;

    private final Bus bus;
    private final String clusterUid;
    private final LoadHistory history;
    private final CommandHandler commands;
    private final ModelRegistry models;
    private final TrainingService trainings;
    private final WorkerPool workers;
    private final InstantSource clock;
    private long steps;

    public LoadMonitor(Bus bus, String clusterUid, LoadHistory history, CommandHandler commands,
            ModelRegistry models, TrainingService trainings, WorkerPool workers, InstantSource clock) {
        this.models = models;
        this.bus = bus;
        this.clusterUid = clusterUid;
        this.history = history;
        this.commands = commands;
        this.trainings = trainings;
        this.workers = workers;
        this.clock = clock;
    }

    public Future<Bus.Registration> start() {
        return bus.subscribe(HivemindChannels.STATE, state -> {
            if (state.clusterUid().equals(clusterUid)) {
                history.observe(state);
            }
        });
    }

    /** Call after each step of the history, on one replica. */
    public void tick() {
        if (++steps % CHECK_EVERY == 0) {
            LoadHistory.METRICS.forEach(this::check);
        }
        if (steps % TRAIN_EVERY == 0 && trainings.enabled()) {
            workers.run(this::train)
                    .onFailure(cause -> LOG.atDebug().setCause(cause).log("no training on the swarm's load this time"));
        }
    }

    private void check(String metric) {
        var series = history.series(metric, 0);
        if (series.length < FIRST_CHECK || !varies(series, series.length - CHECK_EVERY - 1)) {
            return;
        }
        var now = clock.instant();
        commands.handle(new NeuralCommand.FindPatterns(null, new NeuralCommand.Series.Values(series), null), null,
                new Deadline(Deadline.USUAL))
                .onSuccess(reply -> ((NeuralReply.Patterns) reply).anomalies()
                        .stream()
                        .filter(anomaly -> anomaly.index() >= series.length - CHECK_EVERY
                                && Math.abs(anomaly.value() - anomaly.expected()) >= MIN_SURPRISE)
                        .forEach(anomaly -> bus.publish(NeuralChannels.EVENTS,
                                new NeuralEvent.LoadAnomaly(clusterUid, metric,
                                        now.minus(LoadHistory.STEP.multipliedBy(series.length - anomaly.index())),
                                        anomaly))))
                .onFailure(cause -> LOG.atDebug().setCause(cause).log("the swarm's load was not checked"));
    }

    private void train() {
        var series = LoadHistory.METRICS.stream()
                .map(metric -> history.series(metric, 0))
                .filter(values -> varies(values, 0))
                .toList();
        boolean paused = trainings.of(DeclaredModel.SWARM_LOAD)
                .filter(training -> training.state() == Training.State.PAUSED)
                .isPresent();
        // A new version would end a person's trial, or undo a rollback.
        if (!series.isEmpty() && !paused && models.history(DeclaredModel.SWARM_LOAD).newestServes()) {
            trainings.start(DeclaredModel.SWARM_LOAD, serving -> new SeriesDataset(series,
                    serving.inputs().getFirst().width(), serving.outputs().getFirst().width()), TrainingService.EPOCHS);
        }
    }

    private static boolean varies(double[] series, int from) {
        return Arrays.stream(series, from, series.length).anyMatch(value -> value != series[from]);
    }
}
