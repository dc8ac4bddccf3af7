package io.claudeflow.swarm.neural;

import io.claudeflow.swarm.kit.app.AlignedTimers;
import io.claudeflow.swarm.kit.app.Application;
import io.claudeflow.swarm.kit.app.Environment;
import io.claudeflow.swarm.kit.app.StartupSteps;
import io.claudeflow.swarm.kit.app.SteppedApplication;
import io.claudeflow.swarm.kit.bus.Bus;
import io.claudeflow.swarm.kit.monitoring.MonitoringServer;
import io.claudeflow.swarm.mesh.environment.MeshPorts;
import io.claudeflow.swarm.mesh.neural.NeuralChannels;
import io.claudeflow.swarm.mesh.neural.NeuralEvent;
import io.claudeflow.swarm.mesh.token.CallerAuthenticator;
import io.claudeflow.swarm.mesh.token.CredentialsFeed;
import io.claudeflow.swarm.mesh.token.JwtVerifier;
import io.claudeflow.swarm.neural.adapter.Calls;
import io.claudeflow.swarm.neural.adapter.bus.BusApiServer;
import io.claudeflow.swarm.neural.adapter.bus.LoadMonitor;
import io.claudeflow.swarm.neural.adapter.download.ModelDownloader;
import io.claudeflow.swarm.neural.adapter.grpc.GrpcApiServer;
import io.claudeflow.swarm.neural.adapter.http.AnalysisRoutes;
import io.claudeflow.swarm.neural.adapter.http.BrowserRoutes;
import io.claudeflow.swarm.neural.adapter.http.HttpApiServer;
import io.claudeflow.swarm.neural.adapter.http.InferenceRoutes;
import io.claudeflow.swarm.neural.adapter.http.ModelRoutes;
import io.claudeflow.swarm.neural.adapter.onnx.OnnxEngine;
import io.claudeflow.swarm.neural.adapter.onnx.ResidualNetwork;
import io.claudeflow.swarm.neural.adapter.volume.VolumeStore;
import io.claudeflow.swarm.neural.command.CommandHandler;
import io.claudeflow.swarm.neural.inference.InferenceService;
import io.claudeflow.swarm.neural.model.ModelImporter;
import io.claudeflow.swarm.neural.model.ModelRegistry;
import io.claudeflow.swarm.neural.series.LoadHistory;
import io.claudeflow.swarm.neural.training.Trainer;
import io.claudeflow.swarm.neural.training.TrainingService;
import io.claudeflow.swarm.neural.work.WorkerPool;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.time.InstantSource;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** The composition root of the neural service. */
public final class NeuralApplication implements SteppedApplication {
    private static final long TICK_MS = LoadHistory.STEP.toMillis();

    private final StartupSteps steps;
    private long timer;

    /** Reads the configuration and wires the service, without starting it. */
    public static Application create(Environment environment, Vertx vertx) {
        return new NeuralApplication(NeuralConfig.from(environment), vertx);
    }

    private NeuralApplication(NeuralConfig config, Vertx vertx) {
        var clock = InstantSource.system();
        int cores = Runtime.getRuntime().availableProcessors();
        var runners = new WorkerPool("inference", cores, Integer.MAX_VALUE);
        var workers = new WorkerPool("requests", 2 * cores, 256);
        var loaders = new WorkerPool("downloads", 8, 1_024);
        var trainers = new WorkerPool("training", 1, 64);

        var bus = new Bus(vertx);
        var metrics = new NeuralMetrics(config.acceleration());
        var engine = new OnnxEngine();
        var store = new VolumeStore(config.data().resolve("models"));
        var downloader = new ModelDownloader(config.data().resolve("s3"), config.storage());
        var models = new ModelRegistry(store, new ModelImporter(downloader, store, engine, clock), loaders, clock,
                () -> bus.publish(NeuralChannels.EVENTS, new NeuralEvent.ModelsChanged(config.clusterUid())));
        var inference = new InferenceService(engine, store, runners, metrics);
        var trainings = new TrainingService(config.training(), models, inference,
                new Trainer(new ResidualNetwork(engine), engine), store, trainers);
        var history = new LoadHistory();
        var commands = new CommandHandler(models, inference, store, history, workers);
        var monitor = new LoadMonitor(bus, config.clusterUid(), history, commands, trainings, workers, clock);
        var calls = new Calls(vertx, config.tracer());
        var busApi = new BusApiServer(bus, config.clusterUid(), commands, calls);

        var callers = new CallerAuthenticator(config.cluster(), new JwtVerifier(clock), clock);
        var credentials = new CredentialsFeed(bus, config.clusterUid(), callers);
        var routes = new HashMap<>(new InferenceRoutes(commands, models).routes(() -> health().ready()));
        routes.putAll(new AnalysisRoutes(commands).routes());
        routes.putAll(new ModelRoutes(models, trainings, history, workers).routes());
        routes.putAll(config.browser() ? new BrowserRoutes(models, store, workers).routes() : Map.of());
        var http = new HttpApiServer(vertx, routes, new GrpcApiServer(vertx, commands, models, callers, calls), callers,
                workers, calls);

        var monitoring = new MonitoringServer(vertx, config.host(), config.monitoringPort(),
                this::health, metrics.metrics());
        steps = StartupSteps.of(vertx, "neural")
                .step("tracing", Future::succeededFuture, _ -> config.tracer().close())
                .step("monitoring", monitoring::start, _ -> monitoring.stop())
                .step("volume", () -> vertx.<Boolean>executeBlocking(() -> {
                    models.open();
                    trainings.open();
                    return true;
                }).mapEmpty(), _ -> vertx.<Boolean>executeBlocking(() -> {
                    trainings.close();
                    inference.close();
                    List.of(trainers, loaders, workers, runners).forEach(WorkerPool::close);
                    return true;
                }, false).mapEmpty())
                .step("credentials", credentials::start, _ -> credentials.stop(), callers::known)
                .step("models", busApi::start, _ -> busApi.stop(), models::declared)
                .step("load", monitor::start, _ -> monitor.stop())
                .step("timer", () -> {
                    timer = AlignedTimers.every(vertx, TICK_MS, () -> {
                        inference.sweep();
                        monitor.tick();
                    });
                    return Future.succeededFuture();
                }, _ -> Future.succeededFuture(vertx.cancelTimer(timer)).mapEmpty())
                .step("http", () -> http.start(config.host(), MeshPorts.NEURAL, config.certificates()),
                        _ -> http.stop())
                .build();
    }

    @Override
    public StartupSteps steps() {
        return steps;
    }
}
