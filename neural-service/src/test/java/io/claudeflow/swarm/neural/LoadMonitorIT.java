package io.claudeflow.swarm.neural;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.claudeflow.swarm.kit.app.WorkerPool;
import io.claudeflow.swarm.kit.bus.Bus;
import io.claudeflow.swarm.kit.config.Settings;
import io.claudeflow.swarm.kit.outbound.Outbound;
import io.claudeflow.swarm.mesh.neural.DeclaredModel;
import io.claudeflow.swarm.mesh.neural.NeuralChannels;
import io.claudeflow.swarm.mesh.neural.NeuralEvent;
import io.claudeflow.swarm.neural.adapter.bus.BusReplicas;
import io.claudeflow.swarm.neural.adapter.bus.LoadMonitor;
import io.claudeflow.swarm.neural.adapter.download.ModelDownloader;
import io.claudeflow.swarm.neural.adapter.download.ModelHub;
import io.claudeflow.swarm.neural.adapter.onnx.OnnxEngine;
import io.claudeflow.swarm.neural.adapter.onnx.ResidualNetwork;
import io.claudeflow.swarm.neural.adapter.volume.VolumeStore;
import io.claudeflow.swarm.neural.command.CommandHandler;
import io.claudeflow.swarm.neural.inference.InferenceService;
import io.claudeflow.swarm.neural.model.BuiltInModels;
import io.claudeflow.swarm.neural.model.ModelImporter;
import io.claudeflow.swarm.neural.model.ModelRegistry;
import io.claudeflow.swarm.neural.model.StoredVersions;
import io.claudeflow.swarm.neural.series.LoadHistory;
import io.claudeflow.swarm.neural.training.Trainer;
import io.claudeflow.swarm.neural.training.TrainingService;
import io.vertx.core.Vertx;
import io.vertx.junit5.VertxExtension;
import java.nio.file.Path;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

@ExtendWith(VertxExtension.class)
class LoadMonitorIT {
    @Test
    void aSurgeIsPublishedAndTheForecasterIsTrainedOnTheHistory(Vertx vertx, @TempDir Path folder) {
        var bus = new Bus(vertx);
        var clock = InstantSource.fixed(Instant.EPOCH);
        var engine = new OnnxEngine();
        var store = new VolumeStore(folder);
        try (var workers = new WorkerPool("neural", "requests", 2, 256);
                var runners = new WorkerPool("neural", "inference", 2, 256);
                var inference = new InferenceService(engine, store, runners, new NeuralMetrics("cpu"))) {
            var models = new ModelRegistry(new StoredVersions(store), new BuiltInModels(""),
                    new ModelImporter(
                            new ModelDownloader(folder, null, Outbound.DIRECT, ModelHub.from(Settings.of(Map.of()))),
                            store, engine, clock),
                    null, runners, clock,
                    () -> {});
            models.declare(List.of());
            // The only attempt to train would wait for a slow import no longer than a few seconds.
            models.serve(models.find(DeclaredModel.SWARM_LOAD, null), null).await();
            var trainings = new TrainingService(true, models, inference,
                    new Trainer(new ResidualNetwork(engine), engine), store, workers);
            var history = new LoadHistory();
            var monitor = new LoadMonitor(bus, TestService.UID, history,
                    new CommandHandler(models, inference, history, workers, workers,
                            new BusReplicas(bus, TestService.UID)),
                    models, trainings, workers, clock);
            var events = new CopyOnWriteArrayList<NeuralEvent>();
            bus.subscribe(NeuralChannels.EVENTS, events::add).await();

            for (int step = 0; step < 720; step++) {
                history.observe(TestService.state(step == 300 ? 90 : step % 9));
                history.step();
                monitor.tick();
            }

            Awaitility.await()
                    .until(() -> !events.isEmpty() && trainings.of(DeclaredModel.SWARM_LOAD)
                            .filter(training -> training.comparison() != null)
                            .isPresent());
            trainings.close();
            var event = (NeuralEvent.LoadAnomaly) events.getFirst();
            assertEquals(List.of(1, "queued", 90.0, Instant.EPOCH.minusSeconds(60)),
                    List.of(events.size(), event.metric(), event.anomaly().value(), event.at()));
        } finally {
        }
    }
}
