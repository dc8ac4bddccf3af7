package io.claudeflow.swarm.autoscaler;

import io.claudeflow.swarm.autoscaler.adapter.BusApiServer;
import io.claudeflow.swarm.autoscaler.adapter.ForecastRegister;
import io.claudeflow.swarm.autoscaler.adapter.HttpApiServer;
import io.claudeflow.swarm.autoscaler.adapter.NeuralForecasts;
import io.claudeflow.swarm.autoscaler.adapter.PrometheusCredentials;
import io.claudeflow.swarm.autoscaler.adapter.PrometheusQueries;
import io.claudeflow.swarm.autoscaler.decision.Autoscaler;
import io.claudeflow.swarm.autoscaler.decision.DecisionLog;
import io.claudeflow.swarm.autoscaler.forecast.Forecaster;
import io.claudeflow.swarm.autoscaler.simulation.TraceRecorder;
import io.claudeflow.swarm.kit.app.ServiceVerticle;
import io.claudeflow.swarm.kit.app.StartupSteps;
import io.claudeflow.swarm.kit.bus.Bus;
import io.claudeflow.swarm.kit.config.Environment;
import io.claudeflow.swarm.kit.config.Settings;
import io.claudeflow.swarm.kit.monitoring.MonitoringServer;
import io.claudeflow.swarm.kit.outbound.Outbound;
import io.claudeflow.swarm.kit.tls.Certificates;
import io.claudeflow.swarm.mesh.autoscaler.AutoscalerVariables;
import io.claudeflow.swarm.mesh.environment.MeshPorts;
import io.claudeflow.swarm.mesh.environment.MeshVariables;
import io.claudeflow.swarm.mesh.hivemind.HivemindLeader;
import io.claudeflow.swarm.mesh.token.CallerAuthenticator;
import io.claudeflow.swarm.mesh.token.CredentialsFeed;
import io.claudeflow.swarm.mesh.token.JwtVerifier;
import io.vertx.core.Future;
import java.time.Duration;
import java.time.InstantSource;
import java.util.function.DoubleSupplier;

/** The composition root of the autoscaler. */
public final class AutoscalerVerticle extends ServiceVerticle {
    public AutoscalerVerticle(Environment environment) {
        super("autoscaler", environment);
    }

    @Override
    protected void wire(Environment environment, StartupSteps steps) {
        var settings = Settings.of(environment.variables());
        var cluster = settings.text(MeshVariables.CLUSTER);
        var clusterUid = settings.text(MeshVariables.CLUSTER_UID);
        var host = settings.text(MeshVariables.POD_IP);
        var certificates = Certificates.from(settings, environment);
        int monitoringPort = settings.port(MeshVariables.MONITORING_PORT, MeshPorts.MONITORING);
        var secret = environment.variables().get(AutoscalerVariables.PROMETHEUS_SECRET);
        var outbound = Outbound.from(settings, environment);
        settings.check();

        var clock = InstantSource.system();
        long begin = System.nanoTime();
        DoubleSupplier seconds = () -> (System.nanoTime() - begin) / 1e9;
        var log = new DecisionLog();
        var trace = new TraceRecorder();
        var autoscaler = new Autoscaler(log, seconds, clock);
        var bus = new Bus(vertx);
        var busApi = new BusApiServer(vertx, clusterUid, autoscaler,
                sample -> trace.observe(seconds.getAsDouble(), sample));
        var prometheus = new PrometheusQueries(
                vertx, outbound, secret == null
                        ? null
                        : new PrometheusCredentials(environment.path(secret),
                                environment.variables()
                                        .getOrDefault(AutoscalerVariables.PROMETHEUS_TOKEN_KEY, "token")),
                autoscaler::report);
        var hivemind = new HivemindLeader(bus, clusterUid);
        var register = new ForecastRegister(vertx, hivemind, autoscaler, clock);
        var neural = new NeuralForecasts(vertx, bus, clusterUid, autoscaler, log);
        var callers = new CallerAuthenticator(cluster, new JwtVerifier(clock), clock);
        var credentials = new CredentialsFeed(bus, clusterUid, callers);
        var http = new HttpApiServer(vertx, callers, autoscaler, log, trace);
        var monitoring = new MonitoringServer(vertx, host, monitoringPort, this::health,
                AutoscalerMetrics.of(log));

        steps.staysReady()
                .server("monitoring", monitoring::listen)
                .consumer("credentials", credentials::start, callers::known)
                .consumer("hive-mind", hivemind::start)
                .consumer("load", busApi::subscribeToLoad)
                .consumer("bus", busApi::serveDecisions)
                .step("prometheus", Future::succeededFuture, _ -> prometheus.close())
                .every("sources", Duration.ofSeconds(Forecaster.STEP), () -> busApi.policy().ifPresent(policy -> {
                    prometheus.poll(policy);
                    neural.poll(policy);
                    register.sync(policy);
                }))
                .server("http", () -> http.listen(host, certificates));
    }
}
