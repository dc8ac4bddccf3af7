package io.claudeflow.swarm.neural.training;

import io.claudeflow.swarm.kit.error.SwarmException;
import io.claudeflow.swarm.kit.text.EnumNames;
import io.claudeflow.swarm.neural.inference.InferenceService;
import io.claudeflow.swarm.neural.model.Limits;
import io.claudeflow.swarm.neural.model.ModelRegistry;
import io.claudeflow.swarm.neural.model.NeuralCodes;
import io.claudeflow.swarm.neural.model.ServedModel;
import io.claudeflow.swarm.neural.model.Signature;
import io.claudeflow.swarm.neural.port.ModelStore;
import io.claudeflow.swarm.neural.port.ModelStore.Document;
import io.claudeflow.swarm.neural.training.Training.State;
import io.claudeflow.swarm.neural.work.Deadline;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.function.Function;

/**
 * Starts, pauses and resumes trainings. The data and a checkpoint of each epoch are on the volume, so a training goes on after a restart.
 * All methods but {@link #of} and {@link #enabled} block.
 */
public final class TrainingService implements AutoCloseable {
    public static final int EPOCHS = 10;
    private static final Document<Training> PROGRESS = new Document<>("training", Training.class);
    private static final Document<Dataset> DATA = new Document<>("dataset", Dataset.class);
    private static final Document<Checkpoint> CHECKPOINT = new Document<>("checkpoint", Checkpoint.class);

    private final boolean enabled;
    private final ModelRegistry models;
    private final InferenceService inference;
    private final Trainer trainer;
    private final ModelStore store;
    private final Executor thread;
    private final Map<String, Training> trainings = new ConcurrentHashMap<>();
    /** The only run of each model that may still write; one that was paused or replaced ends at its next checkpoint. */
    private final Map<String, Run> runs = new HashMap<>();

    public TrainingService(boolean enabled, ModelRegistry models, InferenceService inference, Trainer trainer,
            ModelStore store, Executor thread) {
        this.enabled = enabled;
        this.models = models;
        this.inference = inference;
        this.trainer = trainer;
        this.store = store;
        this.thread = thread;
    }

    public boolean enabled() {
        return enabled;
    }

    /** Reads the volume, and goes on with what was running. */
    public synchronized void open() {
        for (var name : store.models()) {
            try {
                store.read(name, PROGRESS).ifPresent(training -> {
                    trainings.put(name, training.state() == State.RUNNING ? training.in(State.PAUSED) : training);
                    if (enabled && training.state() == State.RUNNING) {
                        resume(name);
                    }
                });
            } catch (SwarmException e) {
                trainings.put(name, new Training(State.FAILED, 0, 0, null, null, e.getMessage()));
            }
        }
    }

    public Optional<Training> of(String model) {
        return Optional.ofNullable(trainings.get(model));
    }

    /**
     * Starts a training in place of a paused or ended one.
     *
     * @param data gets the signature of the serving version
     */
    public void start(String model, Function<Signature, Dataset> data, int epochs) {
        requireEnabled();
        var declared = models.find(model, null);
        models.awaitImport(declared);
        var serving = models.serveTensors(declared, null).await();
        requireTrainable(serving);
        var version = serving.version();
        var dataset = data.apply(version.signature());
        dataset.check(version.type());
        if (dataset instanceof OutcomeDataset(var outcomes)) {
            Limits.count("outcomes", outcomes.size(), OutcomeDataset.MIN_OUTCOMES, OutcomeDataset.MAX_OUTCOMES);
        }
        synchronized (this) {
            if (runs.containsKey(model)) {
                throw new SwarmException(NeuralCodes.CONFLICT, model + " is being trained; wait, or pause that first");
            }
            forget(model);
            store.delete(model, PROGRESS);
            store.delete(model, CHECKPOINT);
            store.write(model, DATA, dataset);
            run(model, new Training(State.RUNNING, 0, epochs, null, null, null));
        }
    }

    public synchronized void pause(String model) {
        record(model, require(model, State.RUNNING, State.PAUSED).in(State.PAUSED));
        runs.remove(model);
    }

    /** Goes on from the last checkpoint, also after a failure. */
    public synchronized void resume(String model) {
        requireEnabled();
        if (!runs.containsKey(model)) {
            run(model, require(model, State.PAUSED, State.FAILED).in(State.RUNNING));
        }
    }

    /** Ends the training of a model that is about to be deleted. */
    public synchronized void forget(String model) {
        runs.remove(model);
        trainings.remove(model);
    }

    @Override
    public synchronized void close() {
        runs.clear();
    }

    /** Throws Conflict. */
    public static void requireTrainable(ServedModel model) {
        var type = model.version().type();
        if (!type.trainable()) {
            throw new SwarmException(NeuralCodes.CONFLICT, model.name() + " is of type " + type.word()
                    + "; only pattern-recognition, prediction and optimization are trained");
        }
    }

    private void requireEnabled() {
        if (!enabled) {
            throw new SwarmException(NeuralCodes.CONFLICT,
                    "this swarm trains no models; set spec.neural.trainingEnabled");
        }
    }

    private Training require(String model, State one, State other) {
        return of(model).filter(training -> training.state() == one || training.state() == other)
                .orElseThrow(() -> new SwarmException(NeuralCodes.CONFLICT,
                        model + " has no training that is " + EnumNames.pascal(one)));
    }

    private void run(String model, Training training) {
        var run = new Run(model, training);
        thread.execute(run);
        record(model, training);
        runs.put(model, run);
    }

    private void record(String model, Training training) {
        store.write(model, PROGRESS, training);
        trainings.put(model, training);
    }

    private final class Run implements Runnable {
        private final String model;
        private Training training;

        Run(String model, Training training) {
            this.model = model;
            this.training = training;
        }

        @Override
        public void run() {
            try {
                if (ifCurrent(() -> {})) {
                    train(store.read(model, DATA)
                            .orElseThrow(
                                    () -> new SwarmException(NeuralCodes.CONFLICT, "its data is gone; start it anew")));
                }
            } catch (RuntimeException e) {
                ifCurrent(() -> {
                    runs.remove(model);
                    training = training.failed(String.valueOf(e.getMessage()));
                    // This can fail too, if the volume has caused the first failure.
                    trainings.put(model, training);
                    store.write(model, PROGRESS, training);
                });
            }
        }

        private void train(Dataset data) {
            var checkpoint = store.read(model, CHECKPOINT).orElseGet(() -> trainer.coldStart(data));
            while (save(checkpoint)) {
                if (checkpoint.epochs() >= training.epochs()) {
                    finish(data, checkpoint.best());
                    return;
                }
                checkpoint = trainer.epoch(data, checkpoint);
            }
        }

        private boolean save(Checkpoint checkpoint) {
            return ifCurrent(() -> {
                store.write(model, CHECKPOINT, checkpoint);
                training = training.at(checkpoint);
                record(model, training);
            });
        }

        private void finish(Dataset data, byte[] trained) {
            var serving = models.serving(model);
            var comparison = trainer.compare(data, trained, serving.version().number(),
                    inference.predictor(serving, new Deadline(Deadline.MAX_TIMEOUT)));
            ifCurrent(() -> {
                if (comparison.better()) {
                    models.promote(model, trained, comparison);
                }
                record(model, training.compared(comparison));
                runs.remove(model);
                store.delete(model, CHECKPOINT);
                store.delete(model, DATA);
            });
        }

        private boolean ifCurrent(Runnable write) {
            synchronized (TrainingService.this) {
                boolean current = runs.get(model) == this;
                if (current) {
                    write.run();
                }
                return current;
            }
        }
    }
}
