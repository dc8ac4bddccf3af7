package io.claudeflow.swarm.gateway;

import io.claudeflow.swarm.gateway.adapter.http.Keys;
import io.claudeflow.swarm.gateway.adapter.http.ModelGateway;
import io.claudeflow.swarm.gateway.adapter.mcp.McpToolServer;
import io.claudeflow.swarm.kit.app.ServiceVerticle;
import io.claudeflow.swarm.kit.app.StartupSteps;
import io.claudeflow.swarm.kit.bus.Bus;
import io.claudeflow.swarm.kit.bus.Json;
import io.claudeflow.swarm.kit.config.Environment;
import io.claudeflow.swarm.kit.config.Settings;
import io.claudeflow.swarm.kit.http.Servers;
import io.claudeflow.swarm.kit.monitoring.MonitoringServer;
import io.claudeflow.swarm.kit.names.ServerAddress;
import io.claudeflow.swarm.kit.outbound.Outbound;
import io.claudeflow.swarm.kit.replica.Draining;
import io.claudeflow.swarm.kit.time.AwakeClock;
import io.claudeflow.swarm.kit.tls.Certificates;
import io.claudeflow.swarm.kit.trace.OtlpTracer;
import io.claudeflow.swarm.mesh.environment.MeshPorts;
import io.claudeflow.swarm.mesh.environment.MeshVariables;
import io.claudeflow.swarm.mesh.gateway.GatewayConfig;
import io.claudeflow.swarm.mesh.gateway.GatewayProtocol;
import io.claudeflow.swarm.mesh.gateway.LlmVariables;
import io.claudeflow.swarm.mesh.gateway.Prices;
import io.claudeflow.swarm.mesh.hivemind.HivemindLeader;
import io.claudeflow.swarm.mesh.llm.SwarmBudget;
import io.claudeflow.swarm.mesh.neural.NeuralChannels;
import io.claudeflow.swarm.mesh.neural.NeuralEvent;
import io.claudeflow.swarm.mesh.token.CallerAuthenticator;
import io.claudeflow.swarm.mesh.token.CredentialsFeed;
import io.claudeflow.swarm.mesh.token.JwtVerifier;
import io.vertx.core.Future;
import io.vertx.core.http.HttpServerOptions;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The composition root of the model gateway. When it stops, the calls in flight finish first. */
public final class ModelGatewayVerticle extends ServiceVerticle {
    private static final Logger LOG = LoggerFactory.getLogger(ModelGatewayVerticle.class);
    /** A model may think for minutes before it answers. The SDKs of OpenAI and Anthropic wait as long. */
    private static final Duration TIMEOUT = Duration.ofMinutes(10);
    /** A request's headers may have the options of two models. */
    private static final int MAX_HEADER_BYTES = 32 << 10;

    private final AwakeClock awake;

    public ModelGatewayVerticle(Environment environment) {
        this(environment, AwakeClock.SYSTEM);
    }

    ModelGatewayVerticle(Environment environment, AwakeClock awake) {
        super("model-gateway", environment);
        this.awake = awake;
        var _ = Prices.readTable();
    }

    @Override
    protected void wire(Environment environment, StartupSteps steps) {
        var settings = Settings.of(environment.variables());
        var cluster = settings.text(MeshVariables.CLUSTER);
        var clusterUid = settings.text(MeshVariables.CLUSTER_UID);
        var host = settings.text(MeshVariables.POD_IP);
        int monitoringPort = settings.port(MeshVariables.MONITORING_PORT, MeshPorts.MONITORING);
        var config = settings.required(LlmVariables.GATEWAY,
                new GatewayConfig(Map.of(), List.of(), SwarmBudget.NONE, Map.of()),
                json -> Json.read(json, GatewayConfig.class));
        var certificates = Certificates.from(settings, environment);
        var outbound = Outbound.from(settings, environment);
        var tracer = OtlpTracer.from(settings, "swarm-model-gateway");
        var timeout = settings.duration(LlmVariables.TIMEOUT, TIMEOUT);
        settings.check();

        var clock = InstantSource.system();
        var bus = new Bus(vertx);
        var metrics = new ModelGatewayMetrics();
        var hivemind = new HivemindLeader(bus, clusterUid);
        var callers = new CallerAuthenticator(cluster, new JwtVerifier(clock), clock);
        var credentials = new CredentialsFeed(bus, clusterUid, callers);
        var keys = new Keys(environment, config);
        var gateway = new ModelGateway(
                new ModelGateway.Service(vertx, hivemind, callers, metrics, tracer, clock, outbound, timeout, awake),
                config,
                keys, new Prices(config),
                server -> new McpToolServer(server, outbound, () -> keys.of(server.key()), keys::masked));
        Supplier<Future<?>> refresh = () -> gateway.refresh()
                .onSuccess(status -> bus.publish(NeuralChannels.EVENTS,
                        new NeuralEvent.ProviderStatus(clusterUid, status)));
        var draining = new Draining(vertx, host);
        var http = draining.serve(vertx.createHttpServer(certificates.shownOn(
                new HttpServerOptions().setMaxHeaderSize(MAX_HEADER_BYTES)
                        .setIdleTimeout((int) GatewayProtocol.IDLE_TIMEOUT.toSeconds()))),
                gateway);
        var monitoring = new MonitoringServer(vertx, host, monitoringPort, this::health, metrics.metrics());

        steps.staysReady()
                .step("tracing", Future::succeededFuture, _ -> tracer.close())
                .server("monitoring", monitoring::listen)
                .consumer("credentials", credentials::start, callers::known)
                .consumer("hive-mind", hivemind::start)
                .step("providers", () -> refresh.get().mapEmpty(), _ -> gateway.close())
                // It stops after the server, because the calls that drain are still in flight.
                .every("refresh", ModelGateway.REFRESH,
                        () -> refresh.get()
                                .onFailure(
                                        cause -> LOG.atWarn().setCause(cause).log("the providers were not checked")))
                .step("http",
                        () -> Servers.listen(http, ServerAddress.of(host), MeshPorts.MODEL_GATEWAY, "the API")
                                .mapEmpty(),
                        deadline -> gateway.drain(draining, deadline));
    }
}
