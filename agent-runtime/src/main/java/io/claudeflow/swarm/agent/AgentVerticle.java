package io.claudeflow.swarm.agent;

import io.claudeflow.swarm.agent.adapter.grpc.GrpcGateway;
import io.claudeflow.swarm.agent.adapter.http.ScriptApiServer;
import io.claudeflow.swarm.agent.adapter.llm.GatewayClient;
import io.claudeflow.swarm.agent.adapter.llm.GatewayProxy;
import io.claudeflow.swarm.agent.adapter.memory.MemoryArtifacts;
import io.claudeflow.swarm.agent.adapter.memory.MemoryClient;
import io.claudeflow.swarm.agent.adapter.memory.MemoryEntries;
import io.claudeflow.swarm.agent.adapter.memory.MemoryFindings;
import io.claudeflow.swarm.agent.adapter.memory.MemoryLogs;
import io.claudeflow.swarm.agent.adapter.memory.MemoryResults;
import io.claudeflow.swarm.agent.adapter.neural.NeuralRecognizer;
import io.claudeflow.swarm.agent.adapter.schema.JsonSchemas;
import io.claudeflow.swarm.agent.artifact.ArtifactStore;
import io.claudeflow.swarm.agent.executor.llm.LlmExecutor;
import io.claudeflow.swarm.agent.executor.llm.ModelLookup;
import io.claudeflow.swarm.agent.executor.shell.ProxyVariables;
import io.claudeflow.swarm.agent.executor.shell.ShellExecutor;
import io.claudeflow.swarm.agent.recognition.PictureReader;
import io.claudeflow.swarm.agent.recognition.RecognitionQueue;
import io.claudeflow.swarm.agent.recognition.TextRecognizer;
import io.claudeflow.swarm.agent.result.LongResults;
import io.claudeflow.swarm.agent.script.RunTokenRegistry;
import io.claudeflow.swarm.agent.session.AgentSession;
import io.claudeflow.swarm.agent.session.StepDependencies;
import io.claudeflow.swarm.agent.session.TokenFile;
import io.claudeflow.swarm.agent.workspace.ArchiveCache;
import io.claudeflow.swarm.agent.workspace.GitSource;
import io.claudeflow.swarm.agent.workspace.InputSources;
import io.claudeflow.swarm.agent.workspace.ItemCache;
import io.claudeflow.swarm.kit.app.ServiceVerticle;
import io.claudeflow.swarm.kit.app.StartupSteps;
import io.claudeflow.swarm.kit.config.Environment;
import io.claudeflow.swarm.kit.monitoring.MonitoringServer;
import io.claudeflow.swarm.mesh.agent.AgentVariables;
import io.claudeflow.swarm.mesh.hivemind.ExecutorType;
import io.vertx.core.Future;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * The composition root of an agent: a workspace, the script API and a session. It connects by itself after the start, and is ready while it
 * is connected. It ends with a failure when the hive-mind refuses the agent for good, and with success when it was started for one step and
 * that step is done.
 */
public final class AgentVerticle extends ServiceVerticle {
    public AgentVerticle(Environment environment) {
        super("agent", environment);
    }

    @Override
    protected void wire(Environment environment, StartupSteps steps) {
        var config = AgentConfig.from(environment);
        var runTokens = new RunTokenRegistry();

        var shell = new ShellExecutor(vertx, config.shell());
        var memory = memory(config);
        var results = memory == null ? null : new MemoryResults(memory);
        var artifacts = memory == null ? ArtifactStore.NONE : new MemoryArtifacts(context, memory);
        var model = config.model();

        var models = model == null || config.modelGateway().isEmpty()
                ? null
                : new GatewayClient(vertx, config.modelGateway(), model.choice(), config.certificates(),
                        new TokenFile(vertx, config.session().tokenFile()));
        var llm = new LlmExecutor(model == null || models == null
                ? null
                : new LlmExecutor.Parts(vertx, model, models, new JsonSchemas(), shell, config.shell(), results,
                        memory == null ? null : new MemoryEntries(memory),
                        new PictureReader.Services(recognizer(config), config.recognitionDigest(),
                                RecognitionQueue.SHARED, artifacts)));
        var lookup = new ModelLookup(models, model, () -> vertx.timer(1, TimeUnit.SECONDS));
        var scriptApi = new ScriptApiServer(vertx, runTokens, new GatewayProxy(vertx, runTokens, models, lookup));
        var archives = ArchiveCache.join(config.shell().machineFolder(),
                config.shell().passedOn().getOrDefault(AgentVariables.MEMORY_URL, ""));
        var tools = new StepDependencies(Map.of(ExecutorType.SHELL, shell, ExecutorType.LLM, llm), runTokens,
                scriptApi::url,
                config.shell().volumes(),
                new LongResults(() -> vertx.timer(1, TimeUnit.SECONDS), results),
                new MemoryFindings(memory),
                artifacts,
                new InputSources.Shared(archives,
                        new GitSource(config.shell().path(), environment.variables(),
                                config.authorities().variables()),
                        new ItemCache(model)),
                memory == null ? null : new MemoryLogs(vertx, memory), config.tracer(),
                ProxyVariables.credentials(environment.variables()),
                config.shell().local() ? config.shell().machineFolder() : null, lookup);
        var session = new AgentSession(context, config.session(),
                own -> new GrpcGateway(own, config.gateway(), config.certificates()), tools);
        var monitoring = new MonitoringServer(vertx, config.monitoringHost(), config.monitoringPort(),
                this::health, AgentMetrics.of(session));
        steps.step("tracing", Future::succeededFuture, _ -> config.tracer().close())
                .server("monitoring", monitoring::listen)
                .step("authorities", () -> writeAuthorities(config), _ -> Future.succeededFuture())
                .step("workspace", shell::prepare, _ -> leave(archives))
                .server("script-api", scriptApi::listen)
                .step("session", session::start, session::stop, session::connected);
        session.refused().onFailure(this::fail);
        session.done().onSuccess(_ -> complete()).onFailure(this::fail);
    }

    private Future<Void> writeAuthorities(AgentConfig config) {
        return vertx.executeBlocking(() -> {
            config.authorities().write();
            return true;
        }).mapEmpty();
    }

    private Future<Void> leave(ArchiveCache archives) {
        return vertx.executeBlocking(() -> {
            archives.leave();
            return true;
        }).mapEmpty();
    }

    /** Null: the swarm has no neural service. */
    private @Nullable TextRecognizer recognizer(AgentConfig config) {
        var url = config.shell().passedOn().get(AgentVariables.NEURAL_URL);
        return url == null
                ? null
                : new NeuralRecognizer(context, url, config.certificates(),
                        new TokenFile(vertx, config.session().tokenFile()));
    }

    /** Null: the swarm has no memory. */
    private @Nullable MemoryClient memory(AgentConfig config) {
        var url = config.shell().passedOn().get(AgentVariables.MEMORY_URL);
        return url == null
                ? null
                : new MemoryClient(vertx, url, config.certificates(),
                        new TokenFile(vertx, config.session().tokenFile()));
    }
}
