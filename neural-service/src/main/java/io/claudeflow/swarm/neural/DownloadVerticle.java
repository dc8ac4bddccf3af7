package io.claudeflow.swarm.neural;

import io.claudeflow.swarm.kit.app.ServiceVerticle;
import io.claudeflow.swarm.kit.app.StartupSteps;
import io.claudeflow.swarm.kit.app.WorkerPool;
import io.claudeflow.swarm.kit.config.Environment;
import io.claudeflow.swarm.kit.config.Settings;
import io.claudeflow.swarm.kit.http.HttpReply;
import io.claudeflow.swarm.kit.http.Servers;
import io.claudeflow.swarm.kit.outbound.Outbound;
import io.claudeflow.swarm.kit.retry.Backoff;
import io.claudeflow.swarm.mesh.environment.MeshPorts;
import io.claudeflow.swarm.mesh.environment.MeshVariables;
import io.claudeflow.swarm.mesh.gateway.LlmVariables;
import io.claudeflow.swarm.neural.adapter.download.GgufDownload;
import io.claudeflow.swarm.neural.adapter.download.ModelHub;
import io.vertx.core.Future;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.Executors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The init container of the local language model. While it downloads the model, it answers on llama-server's port as llama-server does
 * while it loads: with status 503 and a message. So the gateway reads the progress of both in the same way.
 */
final class DownloadVerticle extends ServiceVerticle {
    private static final Logger LOG = LoggerFactory.getLogger(DownloadVerticle.class);

    private final Backoff backoff = new Backoff(Duration.ofSeconds(5), Duration.ofMinutes(5));

    DownloadVerticle(Environment environment) {
        super("llm-download", environment);
    }

    @Override
    protected void wire(Environment environment, StartupSteps steps) {
        var settings = Settings.of(environment.variables());
        var host = settings.text(MeshVariables.POD_IP);
        var download = new GgufDownload(settings.text(LlmVariables.SOURCE),
                settings.required(LlmVariables.FILE, Path.of(""), environment::path),
                Outbound.from(settings, environment), ModelHub.from(settings));
        settings.check();
        var worker = new WorkerPool("neural", "download", 1, 1);
        var server = vertx.createHttpServer()
                .requestHandler(request -> HttpReply.json(503, Map.of("error", Map.of("message", download.progress())))
                        .send(request));
        steps.server("progress", () -> Servers.listen(server, host, MeshPorts.LLM, "the progress"))
                .step("download", () -> {
                    fetch(download, worker);
                    return Future.succeededFuture();
                }, _ -> vertx.executeBlocking(Executors.callable(worker::close)).mapEmpty());
    }

    private void fetch(GgufDownload download, WorkerPool worker) {
        Future.fromCompletionStage(worker.submit(download::fetch).toCompletionStage(), context).onComplete(fetched -> {
            if (fetched) {
                complete();
            } else {
                LOG.atWarn().addKeyValue("reason", download.progress()).log("the model was not fetched");
                vertx.setTimer(backoff.nextJittered(), _ -> fetch(download, worker));
            }
        }, this::fail);
    }
}
