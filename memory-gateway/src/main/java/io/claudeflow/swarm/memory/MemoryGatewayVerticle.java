package io.claudeflow.swarm.memory;

import io.claudeflow.swarm.kit.app.ServiceVerticle;
import io.claudeflow.swarm.kit.app.StartupSteps;
import io.claudeflow.swarm.kit.bus.Bus;
import io.claudeflow.swarm.kit.config.Environment;
import io.claudeflow.swarm.kit.monitoring.MonitoringServer;
import io.claudeflow.swarm.kit.replica.Draining;
import io.claudeflow.swarm.memory.access.Quotas;
import io.claudeflow.swarm.memory.access.RequestRates;
import io.claudeflow.swarm.memory.adapter.bus.BusEmbeddings;
import io.claudeflow.swarm.memory.adapter.bus.BusLeadership;
import io.claudeflow.swarm.memory.adapter.bus.BusTaskDirectory;
import io.claudeflow.swarm.memory.adapter.bus.BusVotes;
import io.claudeflow.swarm.memory.adapter.bus.DeclaredEntriesServer;
import io.claudeflow.swarm.memory.adapter.bus.QuotaExchange;
import io.claudeflow.swarm.memory.adapter.bus.TaskResults;
import io.claudeflow.swarm.memory.adapter.bus.TaskStores;
import io.claudeflow.swarm.memory.adapter.codec.FindingJson;
import io.claudeflow.swarm.memory.adapter.encoding.EncodedStore;
import io.claudeflow.swarm.memory.adapter.encoding.KeyFeed;
import io.claudeflow.swarm.memory.adapter.encoding.Keyring;
import io.claudeflow.swarm.memory.adapter.encoding.Rotation;
import io.claudeflow.swarm.memory.adapter.etcd.EtcdStore;
import io.claudeflow.swarm.memory.adapter.folder.DiskFolder;
import io.claudeflow.swarm.memory.adapter.folder.MaintenanceJob;
import io.claudeflow.swarm.memory.adapter.hazelcast.HazelcastStore;
import io.claudeflow.swarm.memory.adapter.http.ArtifactRequests;
import io.claudeflow.swarm.memory.adapter.http.HttpApiServer;
import io.claudeflow.swarm.memory.adapter.http.KnowledgeRequests;
import io.claudeflow.swarm.memory.adapter.http.MemoryApi;
import io.claudeflow.swarm.memory.adapter.http.TaskDataRequests;
import io.claudeflow.swarm.memory.adapter.log.AuditLog;
import io.claudeflow.swarm.memory.adapter.probe.WriteProbe;
import io.claudeflow.swarm.memory.adapter.redis.RedisStore;
import io.claudeflow.swarm.memory.adapter.s3.S3Bucket;
import io.claudeflow.swarm.memory.adapter.walk.EntryPages;
import io.claudeflow.swarm.memory.adapter.walk.UsageSurvey;
import io.claudeflow.swarm.memory.artifact.BucketFolders;
import io.claudeflow.swarm.memory.artifact.FolderMaintenance;
import io.claudeflow.swarm.memory.artifact.FolderRoom;
import io.claudeflow.swarm.memory.artifact.SavedFiles;
import io.claudeflow.swarm.memory.cache.NearCache;
import io.claudeflow.swarm.memory.knowledge.Findings;
import io.claudeflow.swarm.memory.knowledge.Recall;
import io.claudeflow.swarm.memory.port.EntryStore;
import io.claudeflow.swarm.memory.port.LeadershipLedger;
import io.claudeflow.swarm.memory.port.StoreConfig;
import io.claudeflow.swarm.memory.store.ChangeFeed;
import io.claudeflow.swarm.memory.store.DeclaredEntries;
import io.claudeflow.swarm.memory.store.Memory;
import io.claudeflow.swarm.memory.store.SemanticSearch;
import io.claudeflow.swarm.mesh.backup.BackupChannels;
import io.claudeflow.swarm.mesh.backup.BackupPart;
import io.claudeflow.swarm.mesh.backup.PartServer;
import io.claudeflow.swarm.mesh.environment.MeshPorts;
import io.claudeflow.swarm.mesh.hivemind.HivemindLeader;
import io.claudeflow.swarm.mesh.memory.MemoryVariables;
import io.claudeflow.swarm.mesh.token.CallerAuthenticator;
import io.claudeflow.swarm.mesh.token.CredentialsFeed;
import io.claudeflow.swarm.mesh.token.JwtVerifier;
import io.vertx.core.Future;
import java.time.InstantSource;

/** The composition root of a memory gateway. The gateway itself stores nothing, so any number of them can serve the same entries. */
public final class MemoryGatewayVerticle extends ServiceVerticle {
    private static final long MAX_CACHE_BYTES = 64L << 20;

    /** The gateway's image also runs the supervisor of a Redis copy, in a container that has the copy's volume. */
    public static ServiceVerticle orSupervisor(Environment environment) {
        return environment.variables().containsKey(MemoryVariables.DATA)
                ? new SupervisorVerticle(environment)
                : new MemoryGatewayVerticle(environment);
    }

    public MemoryGatewayVerticle(Environment environment) {
        super("memory-gateway", environment);
    }

    @Override
    protected void wire(Environment environment, StartupSteps steps) {
        var config = MemoryConfig.from(environment);
        var clock = InstantSource.system();
        var metrics = new MemoryMetrics(config.store().backend());
        var callers = new CallerAuthenticator(config.cluster(), new JwtVerifier(clock), clock);
        var bus = new Bus(vertx);
        var credentials = new CredentialsFeed(bus, config.clusterUid(), callers);
        var keyring = new Keyring(clock);
        var keys = new KeyFeed(vertx, config.keys(), keyring);
        var hivemind = new HivemindLeader(bus, config.clusterUid());
        var leadership = new BusLeadership(hivemind);
        var backend = backend(config.store(), leadership, clock);
        var probe = new WriteProbe(vertx, () -> backend.probe().onSuccess(_ -> metrics.measure(backend.usage())),
                config.store().timeoutScale());
        var store = new EncodedStore(backend, keyring, config.compressed(), metrics);
        var rotation = new Rotation(context, store, keyring, clock);
        metrics.outdated(rotation::outdated);
        var feed = new ChangeFeed();
        var cache = new NearCache(store, config.cache(), cacheRoom(), System::nanoTime);
        cache.follow(feed);
        metrics.cache(cache);
        var quotas = new Quotas(config.agentQuota());
        var survey = new UsageSurvey(context, store, quotas);
        var memory = new Memory(cache, quotas, new AuditLog(), clock);
        var folders = new BucketFolders(memory, config.namespace() + "/" + config.cluster(), config.clusterUid());
        var embeddings = new BusEmbeddings(bus, config.clusterUid());
        var codec = new FindingJson();
        var findings = new Findings(memory, codec, new BusVotes(vertx, hivemind), clock);
        var knowledge = new KnowledgeRequests(findings, new Recall(memory, findings, codec, embeddings, clock));
        var tasks = new BusTaskDirectory(bus, config.clusterUid(), hivemind);
        var folder = config.folder() == null
                ? null
                : new FolderRoom(new DiskFolder(vertx, config.folder()), config.folderLimit(), System::nanoTime);
        var data = TaskStores.of(store, memory, tasks,
                config.s3() == null ? null : new S3Bucket(vertx, config.s3(), config.artifacts(), folders::list),
                folder, clock);
        var artifacts = new ArtifactRequests(data.artifacts(), data.uploads(), data.recorded(), data.space(), tasks,
                config.store().backend(),
                config.persistent());
        var draining = new Draining(vertx, config.host());
        var http = new HttpApiServer(vertx, new MemoryApi(vertx, memory,
                new SemanticSearch(embeddings, clock), knowledge, artifacts,
                new TaskDataRequests(data.results(), data.logs(), data.texts(), data.recognitions(), tasks),
                feed, callers,
                new RequestRates(config.agentRate(), System::nanoTime), metrics,
                config.tracer(), clock), draining);
        var operator = new DeclaredEntriesServer(bus, config.clusterUid(), new DeclaredEntries(cache, clock),
                new TaskResults(memory, data.results()), data, store::usage,
                memory::takeReads, rotation::progress, probe::lost, clock);
        var backups = new PartServer(bus, config.clusterUid(), BackupPart.MEMORY, 0,
                folders.recordedFrom(new EntryPages(backend, new SavedFiles(folder), clock)));
        var monitoring = new MonitoringServer(vertx, config.host(), config.monitoringPort(), this::health,
                metrics.metrics());
        steps.staysReady()
                .step("tracing", Future::succeededFuture, _ -> config.tracer().close())
                .server("monitoring", monitoring::listen)
                .step("keys", keys::start, _ -> keys.stop())
                .consumer("ledger", hivemind::start)
                .step("store", store::start, _ -> store.stop(), store::connected)
                .step("writes", probe::start, _ -> probe.stop(), probe::succeeds)
                .consumer("credentials", credentials::start, callers::known)
                .step("quotas", new QuotaExchange(context, bus, config.clusterUid(), quotas)::start,
                        _ -> Future.succeededFuture())
                .step("http", () -> http.start(config.host(), MeshPorts.MEMORY, config.certificates()),
                        deadline -> draining.stop(deadline.dividedBy(2)))
                .consumer("operator", operator::start)
                .consumer("backups", () -> bus.subscribe(BackupChannels.RESTORED, _ -> rotation.again())
                        .compose(_ -> backups.start()))
                .step("survey", survey::start, _ -> survey.stop())
                .step("rotation", rotation::start, _ -> rotation.stop());
        if (folder != null) {
            var maintenance = new MaintenanceJob(context, backend, new FolderMaintenance(memory, folder, clock));
            steps.step("folder", maintenance::start, _ -> maintenance.stop());
        }
    }

    /** The cache's size, in bytes. In a local swarm, several gateways may share a JVM. */
    private static long cacheRoom() {
        return Math.min(MAX_CACHE_BYTES, Runtime.getRuntime().maxMemory() / 8);
    }

    private EntryStore backend(StoreConfig config, LeadershipLedger leadership, InstantSource clock) {
        return switch (config.backend()) {
            case REDIS -> new RedisStore(vertx, context, config, leadership, clock);
            case HAZELCAST -> new HazelcastStore(vertx, context, config, clock);
            case ETCD -> new EtcdStore(vertx, config, clock);
        };
    }
}
