package io.claudeflow.swarm.hivemind;

import io.claudeflow.swarm.hivemind.adapter.bus.BusMemory;
import io.claudeflow.swarm.hivemind.adapter.bus.HivemindBus;
import io.claudeflow.swarm.hivemind.adapter.cel.CelConditions;
import io.claudeflow.swarm.hivemind.adapter.grpc.GrpcAgentTransport;
import io.claudeflow.swarm.hivemind.adapter.grpc.GrpcAgentTransportConfig;
import io.claudeflow.swarm.hivemind.adapter.grpc.GrpcClientTransport;
import io.claudeflow.swarm.hivemind.adapter.grpc.GrpcMethods;
import io.claudeflow.swarm.hivemind.adapter.http.HttpApiServer;
import io.claudeflow.swarm.hivemind.adapter.json.CanonicalAnswers;
import io.claudeflow.swarm.hivemind.adapter.raft.LedgerBackup;
import io.claudeflow.swarm.hivemind.adapter.raft.RaftConfig;
import io.claudeflow.swarm.hivemind.adapter.raft.RaftLedgerLog;
import io.claudeflow.swarm.hivemind.leader.Coordinator;
import io.claudeflow.swarm.hivemind.leader.LeaderDependencies;
import io.claudeflow.swarm.hivemind.leader.term.LeaderConfig;
import io.claudeflow.swarm.kit.app.AlignedTimers;
import io.claudeflow.swarm.kit.app.ServiceVerticle;
import io.claudeflow.swarm.kit.app.StartupSteps;
import io.claudeflow.swarm.kit.bus.Bus;
import io.claudeflow.swarm.kit.config.Environment;
import io.claudeflow.swarm.kit.error.ErrorCode;
import io.claudeflow.swarm.kit.error.SwarmException;
import io.claudeflow.swarm.kit.monitoring.MonitoringServer;
import io.claudeflow.swarm.kit.time.AwakeClock;
import io.claudeflow.swarm.mesh.backup.BackupPart;
import io.claudeflow.swarm.mesh.backup.PartServer;
import io.claudeflow.swarm.mesh.backup.SpooledPages;
import io.claudeflow.swarm.mesh.environment.MeshPorts;
import io.claudeflow.swarm.mesh.token.JwtVerifier;
import io.vertx.core.Future;
import io.vertx.core.net.SocketAddress;
import java.time.InstantSource;
import java.util.List;
import java.util.function.IntFunction;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** One replica: creates and connects its servers, log and leader, and starts and stops them in order. */
public final class HivemindVerticle extends ServiceVerticle {
    private static final Logger LOG = LoggerFactory.getLogger(HivemindVerticle.class);
    /** Delay of the warm-up, because a replica has more urgent things to do right after its start. */
    private static final long WARMUP_MILLIS = 1_000;

    /** The timer of time that passes; -1: it does not. */
    private long clock = -1;
    private Runnable tick = () -> {};
    private Runnable abandonRestore = () -> {};

    public HivemindVerticle(Environment environment) {
        super("hivemind", environment);
    }

    @Override
    protected void wire(Environment environment, StartupSteps steps) {
        var config = HivemindConfig.from(environment);
        var metrics = new HivemindMetrics(config.certificates());
        var uid = config.group().id().toString();
        var bus = new HivemindBus(new Bus(vertx), uid, config.group().epoch(), config.ordinal(), config.tracer());
        IntFunction<SocketAddress> gateways = replica -> SocketAddress.inetSocketAddress(MeshPorts.GATEWAY,
                config.hostOf(replica));
        var clientTransport = new GrpcClientTransport(vertx,
                gateways, config.certificates());
        var http = new HttpApiServer(vertx, gateways, metrics,
                config.certificates());
        var transport = new GrpcAgentTransport(vertx, transport(config, uid), (server, services) -> {
            clientTransport.serve(services);
            http.serve(server, GrpcMethods.routed(services));
        });
        var raft = new RaftLedgerLog(vertx, raft(config), RaftLedgerLog.SNAPSHOT_ENTRIES, transport);
        // Only this event loop reads it, with each tick. So it stands still while the loop is held up and agents cannot be heard.
        var listening = new AwakeClock(System::nanoTime, System::currentTimeMillis);
        var coordinator = new Coordinator(new LeaderDependencies(
                new LeaderConfig(uid, config.cluster(), config.ordinal(), config.lease(), config.heap(),
                        config.capabilities(), LeaderConfig.RECONNECT_TIME),
                raft,
                transport,
                clientTransport, new JwtVerifier(InstantSource.system()), new CelConditions(vertx),
                new CanonicalAnswers(), metrics, bus::publish, bus::publishLoad, this::clock,
                listening::millis, InstantSource.system(), bus::variables,
                new BusMemory(vertx, uid)),
                this::cannotGoOn);
        var backup = new LedgerBackup(vertx, raft(config), config.group().origin(), raft::image);
        var backups = new PartServer(new Bus(vertx), uid, BackupPart.LEDGER, config.ordinal(),
                new SpooledPages(vertx, environment.path("/tmp"), backup));
        abandonRestore = backup::abandon;
        tick = coordinator::tick;
        transport.joinRequests(request -> coordinator.role().join(request));
        http.leader(() -> coordinator.role().services(), () -> coordinator.role().leader());
        var streams = new ClientStreams(vertx, config, raft.events(), () -> coordinator.ready() && raft.caughtUp(),
                http);
        metrics.subscribers(streams::subscribers);
        var monitoring = new MonitoringServer(vertx, config.host(), config.monitoringPort(), this::health,
                metrics.metrics());
        steps.step("tracing", Future::succeededFuture, _ -> config.tracer().close())
                .server("monitoring", monitoring::listen)
                .step("http", Future::succeededFuture, _ -> http.stop())
                .step("agent gateway", transport::start, transport::stop)
                .consumer("backups", backups::start)
                .step("restore", backup::prepare, _ -> Future.succeededFuture())
                .step("ledger", () -> raft.start(coordinator),
                        deadline -> raft.stop(deadline).onComplete(_ -> coordinator.stop()),
                        () -> coordinator.ready() && raft.caughtUp())
                .step("clock", Future::succeededFuture, _ -> stopClock())
                .consumer("bus", () -> bus.start(coordinator::role))
                .step("warm-up", () -> warmUp(config), _ -> Future.succeededFuture());
        streams.addTo(steps);
    }

    private static GrpcAgentTransportConfig transport(HivemindConfig config, String group) {
        return new GrpcAgentTransportConfig(config.ordinal(), config.host(), MeshPorts.GATEWAY, MeshPorts.PEER,
                replica -> SocketAddress.inetSocketAddress(MeshPorts.PEER, config.hostOf(replica)), group,
                config.group().epoch(), config.peerSecret(), config.certificates());
    }

    private static RaftConfig raft(HivemindConfig config) {
        return new RaftConfig(config.group().id(), config.group().epoch(), config.ordinal(),
                config.group().founders(), config.group().founding(), config.host(), MeshPorts.RAFT,
                replica -> config.hostOf(replica) + ":" + MeshPorts.RAFT, config.data(), config.certificates(),
                config.timeoutScale(), config::claimBytes, config.heap().bytes());
    }

    @Override
    protected void stopping() {
        abandonRestore.run();
    }

    private void clock(long every) {
        vertx.cancelTimer(clock);
        clock = every == 0 ? -1 : AlignedTimers.every(vertx, every, tick);
    }

    private Future<Void> stopClock() {
        clock(0);
        return Future.succeededFuture();
    }

    private void cannotGoOn(Throwable cause) {
        fail(cause instanceof SwarmException
                ? cause
                : new SwarmException(ErrorCode.INTERNAL, "the ledger of this replica cannot go on: "
                        + cause.getMessage() + "; it has to be started anew", cause));
    }

    private Future<Void> warmUp(HivemindConfig config) {
        if (config.group().founders().equals(List.of(config.ordinal()))) {
            // A sole founder leads from its start, so the warm-up would only compete with its first work.
            return Future.succeededFuture();
        }
        vertx.setTimer(config.timeoutScale().of(WARMUP_MILLIS), _ -> vertx.executeBlocking(() -> {
            LeaderWarmup.run();
            return null;
        }).onFailure(cause -> LOG.atWarn().setCause(cause).log("the first lead of this replica will begin slowly")));
        return Future.succeededFuture();
    }
}
