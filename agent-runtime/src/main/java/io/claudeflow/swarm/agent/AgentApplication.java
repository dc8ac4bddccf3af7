package io.claudeflow.swarm.agent;

import io.claudeflow.swarm.agent.adapter.grpc.GrpcGateway;
import io.claudeflow.swarm.agent.adapter.http.ScriptApiServer;
import io.claudeflow.swarm.agent.adapter.memory.MemoryResults;
import io.claudeflow.swarm.agent.executor.shell.CaBundle;
import io.claudeflow.swarm.agent.executor.shell.ShellExecutor;
import io.claudeflow.swarm.agent.result.LongResults;
import io.claudeflow.swarm.agent.script.RunTokenRegistry;
import io.claudeflow.swarm.agent.session.AgentSession;
import io.claudeflow.swarm.agent.session.StepDependencies;
import io.claudeflow.swarm.agent.session.TokenFile;
import io.claudeflow.swarm.kit.app.Application;
import io.claudeflow.swarm.kit.app.Health;
import io.claudeflow.swarm.kit.app.StartupSteps;
import io.claudeflow.swarm.kit.config.Environment;
import io.claudeflow.swarm.kit.monitoring.MonitoringServer;
import io.claudeflow.swarm.mesh.agent.AgentVariables;
import io.claudeflow.swarm.mesh.hivemind.ExecutorType;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Supplier;

/**
 * The composition root of an agent: a workspace, the script API and a session. It connects by itself after the start, and is ready while it
 * is connected. It ends with a failure when the hive-mind refuses the agent for good, and with success when it was started for one step and
 * that step is done.
 */
public final class AgentApplication {
    private AgentApplication() {}

    /** An {@link io.claudeflow.swarm.kit.app.ApplicationFactory}. */
    public static Application create(Environment environment, Vertx vertx) {
        var config = AgentConfig.from(environment);
        var gateway = new GrpcGateway(vertx, config.gateway(), config.certificates());
        var runTokens = new RunTokenRegistry();
        var scriptApi = new ScriptApiServer(vertx, runTokens);
        var shell = new ShellExecutor(vertx, config.shell());
        var tools = new StepDependencies(Map.of(ExecutorType.SHELL, shell), runTokens, scriptApi::url,
                config.shell().volumes(),
                results(vertx, config), config.tracer());
        var session = new AgentSession(vertx, config.session(), gateway, tools);
        var health = new AtomicReference<Supplier<Health>>(() -> new Health(true, false, Map.of()));
        var monitoring = new MonitoringServer(vertx, config.monitoringHost(), config.monitoringPort(),
                () -> health.get().get(), AgentMetrics.of(session));
        var steps = StartupSteps.of(vertx, "agent")
                .step("tracing", Future::succeededFuture, _ -> config.tracer().close())
                .step("monitoring", monitoring::start, _ -> monitoring.stop())
                .step("authorities", () -> writeAuthorities(vertx, config), _ -> Future.succeededFuture())
                .step("workspace", shell::prepare, _ -> Future.succeededFuture())
                .step("script-api", scriptApi::start, _ -> scriptApi.stop())
                .step("session", session::start, session::stop, session::connected)
                .build();
        health.set(steps::health);
        session.refused().onFailure(steps::fail);
        session.done().onSuccess(_ -> steps.complete()).onFailure(steps::fail);
        return steps;
    }

    private static Future<Void> writeAuthorities(Vertx vertx, AgentConfig config) {
        var authorities = config.certificates().authorities();
        return authorities == null ? Future.succeededFuture() : vertx.executeBlocking(() -> {
            CaBundle.write(config.shell().workspace(), authorities);
            return null;
        }).mapEmpty();
    }

    private static LongResults results(Vertx vertx, AgentConfig config) {
        var memory = config.shell().passedOn().get(AgentVariables.MEMORY_URL);
        return new LongResults(() -> vertx.timer(1, TimeUnit.SECONDS), memory == null
                ? null
                : new MemoryResults(vertx, memory, config.certificates(),
                        new TokenFile(vertx, config.session().tokenFile())));
    }
}
