package io.claudeflow.swarm.operator;

import io.claudeflow.swarm.api.v1alpha1.SwarmAgent;
import io.claudeflow.swarm.api.v1alpha1.SwarmCluster;
import io.claudeflow.swarm.api.v1alpha1.SwarmMemory;
import io.claudeflow.swarm.api.v1alpha1.SwarmTask;
import io.claudeflow.swarm.forges.adapter.HttpForges;
import io.claudeflow.swarm.kit.bus.Bus;
import io.claudeflow.swarm.kit.kube.EventRecorder;
import io.claudeflow.swarm.mesh.environment.Labels;
import io.claudeflow.swarm.mesh.hivemind.AgentDeclaration;
import io.claudeflow.swarm.mesh.hivemind.HivemindCommand.TrustUpdate;
import io.claudeflow.swarm.operator.mesh.adapter.bus.BackupSync;
import io.claudeflow.swarm.operator.mesh.adapter.bus.BusHivemind;
import io.claudeflow.swarm.operator.mesh.adapter.bus.BusMemoryGateway;
import io.claudeflow.swarm.operator.mesh.adapter.bus.DeletedTasksServer;
import io.claudeflow.swarm.operator.mesh.adapter.bus.ModelSync;
import io.claudeflow.swarm.operator.mesh.adapter.bus.ScalingLoop;
import io.claudeflow.swarm.operator.mesh.adapter.bus.TaskBackupServer;
import io.claudeflow.swarm.operator.mesh.adapter.bus.VariableServer;
import io.claudeflow.swarm.operator.mesh.adapter.kube.AgentUsage;
import io.claudeflow.swarm.operator.mesh.adapter.kube.ScaleWriter;
import io.claudeflow.swarm.operator.mesh.adapter.kube.TokenKeys;
import io.claudeflow.swarm.operator.mesh.agent.SwarmAgentReconciler;
import io.claudeflow.swarm.operator.mesh.agent.SwarmAgentReconciler.SwarmAgentParts;
import io.claudeflow.swarm.operator.mesh.autoscaling.PendingRepositories;
import io.claudeflow.swarm.operator.mesh.delivery.Deliveries;
import io.claudeflow.swarm.operator.mesh.delivery.ForgeAccess;
import io.claudeflow.swarm.operator.mesh.feedback.FollowUpFeedback;
import io.claudeflow.swarm.operator.mesh.job.TaskJobs;
import io.claudeflow.swarm.operator.mesh.job.TaskJobs.TaskJobsParts;
import io.claudeflow.swarm.operator.mesh.ledger.Acknowledgements;
import io.claudeflow.swarm.operator.mesh.ledger.DeclaredAgents;
import io.claudeflow.swarm.operator.mesh.ledger.DrainState;
import io.claudeflow.swarm.operator.mesh.ledger.InitialSyncGate;
import io.claudeflow.swarm.operator.mesh.ledger.LedgerEventRouter;
import io.claudeflow.swarm.operator.mesh.ledger.LedgerStateCache;
import io.claudeflow.swarm.operator.mesh.ledger.LedgerSync;
import io.claudeflow.swarm.operator.mesh.ledger.PodTerminations;
import io.claudeflow.swarm.operator.mesh.ledger.StatusWriteThrottle;
import io.claudeflow.swarm.operator.mesh.ledger.SwarmId;
import io.claudeflow.swarm.operator.mesh.ledger.TaskChangeReader;
import io.claudeflow.swarm.operator.mesh.ledger.TaskStateCache;
import io.claudeflow.swarm.operator.mesh.memory.ArtifactSweep;
import io.claudeflow.swarm.operator.mesh.memory.MemoryEntrySync;
import io.claudeflow.swarm.operator.mesh.memory.SwarmMemoryReconciler;
import io.claudeflow.swarm.operator.mesh.memory.SwarmMemoryReconciler.SwarmMemoryParts;
import io.claudeflow.swarm.operator.mesh.memory.UploadUse;
import io.claudeflow.swarm.operator.mesh.memory.WriteWatch;
import io.claudeflow.swarm.operator.mesh.report.MeshReportReconciler;
import io.claudeflow.swarm.operator.mesh.report.MeshReportReconciler.MeshReportParts;
import io.claudeflow.swarm.operator.mesh.restore.TaskSuccession;
import io.claudeflow.swarm.operator.mesh.task.SwarmTaskParts;
import io.claudeflow.swarm.operator.mesh.task.SwarmTaskReconciler;
import io.claudeflow.swarm.operator.mesh.template.IssueRuns;
import io.claudeflow.swarm.operator.shared.adapter.kube.ApiServer;
import io.claudeflow.swarm.operator.shared.adapter.kube.Controllers;
import io.claudeflow.swarm.operator.shared.adapter.kube.PrimaryResourceCache;
import io.claudeflow.swarm.operator.shared.adapter.kube.ReconcileTriggers;
import io.claudeflow.swarm.spec.ClusterDefaults;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.time.Clock;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ThreadFactory;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The mesh operator of one swarm: creates and connects its controllers and its clients on the bus. */
final class MeshOperator {
    private static final Duration PROGRESS = Duration.ofSeconds(1);
    /** A task that ends within this time costs one status write. */
    private static final Duration SETTLING = Duration.ofMillis(300);
    private static final Duration COUNTERS = Duration.ofSeconds(5);
    private static final int REPLICAS_ASKED = 9;

    private final SwarmId swarm;
    private final ApiServer api;
    private final ThreadFactory threads;
    private final PrimaryResourceCache<SwarmCluster> clusters = new PrimaryResourceCache<>(SwarmCluster.class, _ -> "");
    private final PrimaryResourceCache<SwarmTask> tasks = new PrimaryResourceCache<>(SwarmTask.class,
            task -> task.getStatus() == null ? "" : task.getStatus().phase() + "/" + task.getStatus().clusterUid());
    private final PrimaryResourceCache<SwarmAgent> agents = new PrimaryResourceCache<>(SwarmAgent.class,
            MeshReportReconciler::matter);
    private final PrimaryResourceCache<SwarmMemory> memories = new PrimaryResourceCache<>(SwarmMemory.class, _ -> "");
    private final ReconcileTriggers<SwarmCluster> clusterSignals = new ReconcileTriggers<>("mesh");
    private final ReconcileTriggers<SwarmAgent> agentSignals = new ReconcileTriggers<>("mesh");
    private final ReconcileTriggers<SwarmTask> taskSignals = new ReconcileTriggers<>("mesh");
    private final ReconcileTriggers<SwarmMemory> memorySignals = new ReconcileTriggers<>("mesh");
    private final TaskStateCache states;
    private final BusHivemind hivemind;
    private final TaskChangeReader tail;
    private final LedgerSync ledgerSync;
    private final Acknowledgements acknowledgements;
    private final EventRecorder eventRecorder;
    private final MemoryEntrySync entrySync;
    private final ArtifactSweep artifacts;
    private final WriteWatch writes;
    private final DeletedTasksServer deletedTasks;
    private final VariableServer variables;
    private final ModelSync modelSync;
    private final BackupSync backups;
    private final TaskBackupServer taskBackups;
    private final ScalingLoop scaling;
    private final Controllers controllers;
    private final SwarmAgentReconciler agentReconciler;
    private final TaskJobs jobs;
    private final Deliveries deliveries;
    private final IssueRuns issues;
    private final SwarmTaskReconciler taskReconciler;
    private List<Bus.Registration> registrations = List.of();

    MeshOperator(OperatorSettings settings, SwarmId swarm, ApiServer api, Vertx vertx, ThreadFactory threads,
            Consumer<Throwable> lost) {
        this.swarm = swarm;
        this.api = api;
        this.threads = threads;
        var clock = Clock.systemUTC();
        var gate = new InitialSyncGate();
        var ledgerState = new LedgerStateCache(swarm, System::nanoTime, this::heardOnBus);
        this.states = new TaskStateCache(this::heard);
        var drain = new DrainState(this::heard);
        var bus = new Bus(vertx);
        this.hivemind = new BusHivemind(vertx, bus, swarm, ledgerState, this::replicas);
        this.tail = new TaskChangeReader(hivemind, states);
        this.acknowledgements = new Acknowledgements(hivemind, states, threads);
        this.eventRecorder = new EventRecorder(api.client(), Labels.MESH_OPERATOR, settings.podName(), threads);
        this.modelSync = new ModelSync(bus, swarm, clusters, agents, eventRecorder, threads, this::modelsChanged);
        this.scaling = new ScalingLoop(bus, swarm, clusters, agents, hivemind, ledgerState,
                new AgentUsage(api.client(), swarm),
                new PendingRepositories(swarm.clusterUid(), () -> tasks.list(swarm.namespace())),
                new ScaleWriter(api.client(), swarm, eventRecorder));
        this.backups = new BackupSync(bus, swarm, settings.restores(),
                () -> clusters.get(swarm.namespace(), swarm.cluster()).filter(swarm::is), drain,
                this::clusterChanged, clock);
        this.taskBackups = new TaskBackupServer(bus, api.client(), tasks,
                () -> new TaskSuccession(swarm, clusters.list(swarm.namespace())), backups::restoring, threads);
        var memory = new BusMemoryGateway(bus, swarm.clusterUid());
        var declarations = new DeclaredAgents(hivemind);
        var counters = new StatusWriteThrottle(Duration.ZERO, COUNTERS, System::nanoTime);
        var ends = new PodTerminations(declarations, gate, threads);
        this.agentReconciler = new SwarmAgentReconciler(new SwarmAgentParts(swarm, settings.images(), clusters, agents,
                agentSignals, ledgerState, modelSync::report, states, declarations, gate, ends, drain, counters,
                eventRecorder, clock));
        this.jobs = new TaskJobs(
                new TaskJobsParts(swarm, settings.images(), hivemind, memory, declarations, gate, ends, eventRecorder));
        Consumer<String> taskChanged = name -> taskSignals.one(swarm.namespace(), name);
        var forges = new ForgeAccess(new HttpForges(settings.outbound(), settings.scratch()), api.client());
        this.deliveries = new Deliveries(
                new Deliveries.Parts(forges, new FollowUpFeedback(tasks, api.client()), memory, hivemind,
                        settings.scratch(), threads, taskChanged));
        this.issues = new IssueRuns(
                new IssueRuns.Parts(forges, tasks, eventRecorder, swarm.cluster(), threads, taskChanged));
        this.taskReconciler = new SwarmTaskReconciler(new SwarmTaskParts(swarm, settings.images(), jobs, clusters,
                agents, tasks, taskSignals,
                hivemind, memory, states, ledgerState::capacity, acknowledgements, gate, backups::restoring, drain,
                new StatusWriteThrottle(SETTLING, PROGRESS, System::nanoTime),
                eventRecorder, settings.tracer(), clock, deliveries, issues, settings.local()));
        this.ledgerSync = new LedgerSync(hivemind, ledgerState, declarations, states, this::trust, new Caches(), gate,
                this::heard);
        this.entrySync = new MemoryEntrySync(memory,
                () -> memories.list(swarm.namespace()), this::clusterChanged);
        var uploads = new UploadUse(() -> tasks.list(swarm.namespace()), clock);
        tasks.listen(uploads::changed);
        this.artifacts = new ArtifactSweep(memory, hivemind, uploads,
                this::clusterChanged);
        this.writes = new WriteWatch(memory, this::clusterChanged);
        this.deletedTasks = new DeletedTasksServer(bus, swarm.clusterUid(), artifacts, threads);
        this.variables = new VariableServer(vertx, swarm, tasks, api.client(), threads);
        this.controllers = new Controllers(api.client(), Labels.MESH_OPERATOR, swarm.namespace(), threads, lost)
                .add(new MeshReportReconciler(new MeshReportParts(swarm, clusters, agents, tasks, clusterSignals,
                        hivemind, ledgerState, entrySync::encryption,
                        () -> Stream.of(artifacts.space(), artifacts.folder(), writes.condition())
                                .flatMap(Optional::stream)
                                .toList(),
                        modelSync::report,
                        backups::view, gate, drain,
                        counters,
                        eventRecorder, clock)))
                .add(agentReconciler)
                .add(taskReconciler)
                .add(new SwarmMemoryReconciler(
                        new SwarmMemoryParts(swarm, clusters, memories, memorySignals, entrySync, drain, eventRecorder,
                                clock)));
    }

    /** Subscribes to the bus. */
    Future<Void> listen() {
        return hivemind.start()
                .compose(_ -> Future.all(modelSync.listen(), scaling.listen(), deletedTasks.serveDeletedTasks(),
                        deletedTasks.serveSpareUploads(), taskBackups.listen(), variables.listen()))
                .onSuccess(all -> registrations = all.list())
                .mapEmpty();
    }

    Future<Void> silence() {
        return Future.join(registrations.stream().map(Bus.Registration::end).toList())
                .eventually(hivemind::stop)
                .mapEmpty();
    }

    /** Blocks until all caches are synced, then starts to synchronise the ledger. */
    void start() {
        controllers.start();
        tail.start(threads);
        entrySync.start(threads);
        writes.start(threads);
        // Without its keys and its models the swarm lets nobody in, so a restore has it to itself.
        backups.start(threads, () -> {
            ledgerSync.start(threads);
            artifacts.start(threads);
            modelSync.start(threads);
        });
        scaling.start(threads);
    }

    /** Blocks until the running reconciliations are done. */
    void stop() {
        backups.close();
        scaling.close();
        modelSync.close();
        entrySync.close();
        artifacts.close();
        writes.close();
        tail.close();
        ledgerSync.close();
        controllers.stop();
        deliveries.close();
        issues.close();
        acknowledgements.close();
        eventRecorder.close();
    }

    BackupSync backups() {
        return backups;
    }

    boolean healthy() {
        return controllers.healthy();
    }

    private void clusterChanged() {
        clusterSignals.one(swarm.namespace(), swarm.cluster());
    }

    private void modelsChanged() {
        clusterChanged();
        agents.list(swarm.namespace())
                .stream()
                .filter(agent -> !agent.getSpec().neuralModels().isEmpty())
                .forEach(agent -> agentSignals.one(swarm.namespace(), agent.getMetadata().getName()));
    }

    private int replicas() {
        return clusters.complete()
                ? clusters.get(swarm.namespace(), swarm.cluster())
                        .map(ClusterDefaults::hivemindReplicas)
                        .orElse(REPLICAS_ASKED)
                : REPLICAS_ASKED;
    }

    private TrustUpdate trust() {
        var keys = TokenKeys.read(api.client());
        return new TrustUpdate(keys.issuer(), swarm.clusterUid(), swarm.namespace(), swarm.names().agentAccount(),
                swarm.names().userAccount(), swarm.names().jobAccount(), keys.jwks());
    }

    /** The bus calls on an event loop, which must not wait for a lock that a reconciliation holds. */
    private void heardOnBus(LedgerEventRouter what, String name) {
        threads.newThread(() -> heard(what, name)).start();
    }

    /** Handles an event of {@link LedgerEventRouter}. */
    private void heard(LedgerEventRouter what, String name) {
        switch (what) {
            case LEADER_CHANGED -> {
                tail.leaderChanged();
                // Another leader may have another epoch.
                ledgerSync.wake();
            }
            case LEDGER_RESYNCED -> taskReconciler.resubmit();
            case ORPHAN_ENDED -> states.get(name).ifPresent(state -> acknowledgements.add(name, state.seq()));
            default -> {
                // The other events only trigger reconciliations.
            }
        }
        for (var target : what.reconciled()) {
            switch (target) {
                case CLUSTER -> clusterChanged();
                case AGENTS -> agentSignals.all();
                case TASKS -> taskSignals.all();
                case ONE_TASK -> taskSignals.one(swarm.namespace(), name);
                case ONE_AGENT -> agentSignals.one(swarm.namespace(), name);
                case MEMORIES -> memorySignals.all();
            }
        }
    }

    private final class Caches implements LedgerSync.Inventory {
        @Override
        public Collection<AgentDeclaration> agents() {
            var all = new ArrayList<>(agentReconciler.declarations());
            all.addAll(jobs.declarations());
            return all;
        }

        @Override
        public Set<String> taskUids() {
            return tasks.list(swarm.namespace())
                    .stream()
                    .map(SwarmTask::ledgerUid)
                    .collect(Collectors.toUnmodifiableSet());
        }
    }
}
