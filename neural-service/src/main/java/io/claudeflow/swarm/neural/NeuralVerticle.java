package io.claudeflow.swarm.neural;

import io.claudeflow.swarm.kit.app.ServiceVerticle;
import io.claudeflow.swarm.kit.app.StartupSteps;
import io.claudeflow.swarm.kit.app.WorkerPool;
import io.claudeflow.swarm.kit.bus.Bus;
import io.claudeflow.swarm.kit.config.Environment;
import io.claudeflow.swarm.kit.monitoring.MonitoringServer;
import io.claudeflow.swarm.kit.replica.Draining;
import io.claudeflow.swarm.mesh.backup.BackupPart;
import io.claudeflow.swarm.mesh.backup.PartServer;
import io.claudeflow.swarm.mesh.backup.SpooledPages;
import io.claudeflow.swarm.mesh.environment.MeshPorts;
import io.claudeflow.swarm.mesh.gateway.LlmVariables;
import io.claudeflow.swarm.mesh.hivemind.HivemindLeader;
import io.claudeflow.swarm.mesh.neural.NeuralChannels;
import io.claudeflow.swarm.mesh.neural.NeuralEvent;
import io.claudeflow.swarm.mesh.token.CallerAuthenticator;
import io.claudeflow.swarm.mesh.token.CredentialsFeed;
import io.claudeflow.swarm.mesh.token.JwtVerifier;
import io.claudeflow.swarm.neural.adapter.Calls;
import io.claudeflow.swarm.neural.adapter.bus.BusApiServer;
import io.claudeflow.swarm.neural.adapter.bus.BusReplicas;
import io.claudeflow.swarm.neural.adapter.bus.LedgerRounds;
import io.claudeflow.swarm.neural.adapter.bus.LoadMonitor;
import io.claudeflow.swarm.neural.adapter.bus.ReplicaServer;
import io.claudeflow.swarm.neural.adapter.bus.SchedulerCosts;
import io.claudeflow.swarm.neural.adapter.bus.SyncSchedule;
import io.claudeflow.swarm.neural.adapter.download.ModelDownloader;
import io.claudeflow.swarm.neural.adapter.grpc.GrpcApiServer;
import io.claudeflow.swarm.neural.adapter.http.AnalysisRoutes;
import io.claudeflow.swarm.neural.adapter.http.BrowserRoutes;
import io.claudeflow.swarm.neural.adapter.http.HttpApiServer;
import io.claudeflow.swarm.neural.adapter.http.InferenceRoutes;
import io.claudeflow.swarm.neural.adapter.http.ModelRoutes;
import io.claudeflow.swarm.neural.adapter.http.PrimaryRoutes;
import io.claudeflow.swarm.neural.adapter.http.RecognitionRoutes;
import io.claudeflow.swarm.neural.adapter.http.SyncRoutes;
import io.claudeflow.swarm.neural.adapter.onnx.OnnxEngine;
import io.claudeflow.swarm.neural.adapter.onnx.ResidualNetwork;
import io.claudeflow.swarm.neural.adapter.picture.ImageIoDecoder;
import io.claudeflow.swarm.neural.adapter.volume.ModelBackup;
import io.claudeflow.swarm.neural.adapter.volume.VolumeStore;
import io.claudeflow.swarm.neural.command.CommandHandler;
import io.claudeflow.swarm.neural.inference.InferenceService;
import io.claudeflow.swarm.neural.model.ModelImporter;
import io.claudeflow.swarm.neural.model.ModelRegistry;
import io.claudeflow.swarm.neural.model.StoredVersions;
import io.claudeflow.swarm.neural.recognition.RecognitionService;
import io.claudeflow.swarm.neural.replication.Mirror;
import io.claudeflow.swarm.neural.series.LoadHistory;
import io.claudeflow.swarm.neural.sync.Aggregator;
import io.claudeflow.swarm.neural.sync.Participant;
import io.claudeflow.swarm.neural.sync.SampleStore;
import io.claudeflow.swarm.neural.training.Trainer;
import io.claudeflow.swarm.neural.training.TrainingService;
import io.vertx.core.Future;
import java.time.Duration;
import java.time.InstantSource;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** The composition root of the neural service. */
public final class NeuralVerticle extends ServiceVerticle {

    /** Delay of the warm-up, because the pods of a swarm need the processors for their start. */
    private static final long WARMUP_MILLIS = 1_000;

    public NeuralVerticle(Environment environment) {
        super("neural", environment);
    }

    /** The neural service's image also runs the init container that downloads the local language model. */
    public static ServiceVerticle orDownload(Environment environment) {
        return environment.variables().containsKey(LlmVariables.SOURCE)
                ? new DownloadVerticle(environment)
                : new NeuralVerticle(environment);
    }

    @Override
    protected void wire(Environment environment, StartupSteps steps) {
        var config = NeuralConfig.from(environment);
        var clock = InstantSource.system();
        int cores = Runtime.getRuntime().availableProcessors();
        var runners = new WorkerPool("neural", "inference", cores, Integer.MAX_VALUE);
        var workers = new WorkerPool("neural", "requests", 2 * cores, 256);
        // Embeddings take seconds, and must not hold up other requests.
        var embedders = new WorkerPool("neural", "embeddings", 2 * cores, 256);
        var readers = new WorkerPool("neural", "pictures", Math.min(cores, RecognitionService.MAX_READERS), 256);
        var loaders = new WorkerPool("neural", "downloads", 8, 1_024);
        var trainers = new WorkerPool("neural", "training", 1, 64);

        var peers = new WorkerPool("neural", "replicas", 6, 256);
        var bus = new Bus(vertx);
        var metrics = new NeuralMetrics(config.acceleration());
        var engine = new OnnxEngine(config.gpu());
        var store = new VolumeStore(config.data().resolve("models"));
        var versions = new StoredVersions(store);
        var replicas = new BusReplicas(bus, config.clusterUid());
        var mirror = config.primary() ? null : new Mirror(replicas, versions, store);
        var downloader = new ModelDownloader(config.data().resolve("s3"), config.storage(), config.outbound(),
                config.hub());
        var models = new ModelRegistry(versions, config.builtIns(),
                new ModelImporter(downloader, store, engine, clock),
                mirror == null ? null : mirror::fetch, loaders, clock,
                () -> bus.publish(NeuralChannels.EVENTS, new NeuralEvent.ModelsChanged(config.clusterUid())));
        var inference = new InferenceService(engine, store, runners, metrics);

        var learner = new ResidualNetwork(engine);
        var trainer = new Trainer(learner, engine);
        var trainings = new TrainingService(config.training(), models, inference, trainer, store, trainers);
        var samples = new SampleStore(store, models);
        var hivemind = new HivemindLeader(bus, config.clusterUid());
        var rounds = new LedgerRounds(hivemind);
        var sync = new SyncSchedule(new Aggregator(replicas, models, store, learner, rounds, metrics),
                new SchedulerCosts(hivemind, models, samples, inference), peers, config.syncInterval());
        var replica = new ReplicaServer(versions, store, new Participant(models, samples, learner, trainer, inference),
                mirror, peers);

        var backups = new PartServer(bus, config.clusterUid(), BackupPart.MODELS, config.ordinal(),
                new SpooledPages(vertx, environment.path("/tmp"), new ModelBackup(versions, store)));
        var history = new LoadHistory();
        var commands = new CommandHandler(models, inference, history, workers, embedders, replicas);
        var monitor = new LoadMonitor(bus, config.clusterUid(), history, commands, models, trainings, workers, clock);
        var calls = new Calls(vertx, config.tracer());
        var busApi = new BusApiServer(bus, config.clusterUid(), commands, calls, config.onlyRecognition());

        var callers = new CallerAuthenticator(config.cluster(), new JwtVerifier(clock), clock);
        var credentials = new CredentialsFeed(bus, config.clusterUid(), callers);
        var routes = new HashMap<>(new InferenceRoutes(commands, models).routes(() -> health().ready()));
        routes.putAll(new AnalysisRoutes(commands).routes());
        var recognitions = new RecognitionService(models, inference, new ImageIoDecoder(), readers);
        routes.putAll(new RecognitionRoutes(recognitions).routes());
        var primary = new PrimaryRoutes(new ModelRoutes(models, trainings, history, workers).routes(), replicas);
        routes.putAll(primary.routes());
        routes.putAll(new SyncRoutes(config.syncInterval().isPositive(), models, samples, replicas, rounds, workers)
                .routes());
        routes.putAll(config.browser() ? new BrowserRoutes(models, store, workers).routes() : Map.of());
        var http = new HttpApiServer(vertx, routes, new GrpcApiServer(vertx, commands, models, callers, calls), callers,
                workers, calls, config.tracer());

        var draining = new Draining(vertx, config.host());
        var monitoring = new MonitoringServer(vertx, config.host(), config.monitoringPort(),
                this::health, metrics.metrics());
        steps.staysReady()
                .step("tracing", Future::succeededFuture, _ -> config.tracer().close())
                .server("monitoring", monitoring::listen)
                .step("volume", () -> vertx.<Boolean>executeBlocking(() -> {
                    engine.check();
                    versions.open();
                    trainings.open();
                    return true;
                }).mapEmpty(), _ -> vertx.<Boolean>executeBlocking(() -> {
                    trainings.close();
                    inference.close();
                    List.of(peers, trainers, loaders, workers, embedders, readers, runners).forEach(WorkerPool::close);
                    return true;
                }, false).mapEmpty())
                .consumer("credentials", credentials::start, callers::known)
                .consumer("hive-mind", hivemind::start)
                .consumer("replica", () -> replica.start(replicas, config.ordinal(), primary::answer))
                .consumer("backups", backups::start)
                .consumer("models", () -> busApi.start(replica.caughtUp()), models::declared)
                .consumer("load", monitor::start)
                .every("history", LoadHistory.STEP, () -> {
                    inference.sweep();
                    history.step();
                    if (config.primary() && !config.onlyRecognition()) {
                        monitor.tick();
                    }
                })
                .every("synchronisation", config.primary() ? config.syncInterval() : Duration.ZERO, sync::tick)
                .step("http",
                        () -> http.listen(config.host(), MeshPorts.NEURAL, config.certificates(), draining).mapEmpty(),
                        deadline -> draining.stop(deadline.multipliedBy(3).dividedBy(4)))
                .step("warm-up", () -> {
                    if (!config.onlyRecognition()) {
                        // A failure is ignored here. The first model will fail too, and its condition gives the cause.
                        var _ = vertx.timer(config.timeoutScale().of(WARMUP_MILLIS))
                                .compose(_ -> loaders.run(engine::warmUp));
                    }
                    return Future.succeededFuture();
                }, _ -> Future.succeededFuture());
    }
}
