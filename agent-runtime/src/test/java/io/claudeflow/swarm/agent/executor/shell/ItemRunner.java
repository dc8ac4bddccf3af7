package io.claudeflow.swarm.agent.executor.shell;

import io.claudeflow.swarm.agent.Fixtures;
import io.claudeflow.swarm.agent.artifact.ArchiveClient;
import io.claudeflow.swarm.agent.executor.Limits;
import io.claudeflow.swarm.agent.executor.StepInputs;
import io.claudeflow.swarm.agent.executor.StepListener;
import io.claudeflow.swarm.agent.executor.StepOutcome;
import io.claudeflow.swarm.agent.output.RunOutput;
import io.claudeflow.swarm.agent.script.LastActivity;
import io.claudeflow.swarm.agent.script.ScriptApiAccess;
import io.claudeflow.swarm.agent.workspace.ArchiveCache;
import io.claudeflow.swarm.agent.workspace.GitSource;
import io.claudeflow.swarm.agent.workspace.InputSources;
import io.claudeflow.swarm.agent.workspace.ItemCache;
import io.claudeflow.swarm.agent.workspace.RunFiles;
import io.claudeflow.swarm.kit.bus.Json;
import io.claudeflow.swarm.mesh.agent.AgentVariables;
import io.claudeflow.swarm.mesh.agent.v1.Assign;
import io.claudeflow.swarm.mesh.agent.v1.Step;
import io.claudeflow.swarm.mesh.artifact.StoredArchive;
import io.claudeflow.swarm.mesh.hivemind.StepKey;
import io.claudeflow.swarm.mesh.hivemind.Workspace;
import io.claudeflow.swarm.sandbox.Volumes;
import io.claudeflow.swarm.workspace.files.FileVersion;
import io.claudeflow.swarm.workspace.files.ZipFiles;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;

/** Runs the items of one task on one agent, with a shared memory in the heap. */
final class ItemRunner {
    private static final String UPLOAD = StoredArchive.UPLOAD + "1";

    /** The content of the shared memory, by path. */
    final Map<String, byte[]> memory = new ConcurrentHashMap<>();
    private final String taskUid = UUID.randomUUID().toString();
    private final ShellExecutor shell;
    private final InputSources.Shared shared;
    private final String fields;

    /** @param fields the task's agent fields, as JSON */
    ItemRunner(Vertx vertx, Path folder, Map<String, String> inputs, String fields) throws IOException {
        this.fields = fields;
        shell = new ShellExecutor(vertx,
                Fixtures.shellConfig(folder.resolve("steps"), "/usr/bin:/bin", "C.UTF-8", "coder",
                        Optional.empty(), Map.of(), Volumes.none()));
        shared = new InputSources.Shared(ArchiveCache.join(folder, ""), new GitSource("", Map.of(), Map.of()),
                new ItemCache(null));
        var files = new TreeMap<String, FileVersion>();
        inputs.forEach((path, text) -> files.put(path, FileVersion.of(text.getBytes(StandardCharsets.UTF_8))));
        var zip = new ByteArrayOutputStream();
        ZipFiles.write(files, zip);
        var path = StoredArchive.path(UPLOAD, "", 1);
        memory.put(path,
                Json.write(new StoredArchive("task", 1, 1, zip.size(), null, null)).getBytes(StandardCharsets.UTF_8));
        memory.put(path + "/0", zip.toByteArray());
    }

    StepOutcome run(int number, String item, String script) {
        var key = new StepKey(taskUid, "sub/each/" + number, 1);
        var environment = Map.of(AgentVariables.ITEM, item);
        var assign = Assign.newBuilder()
                .setStep(Step.newBuilder().setTaskUid(taskUid).setPath(key.path()).setAttempt(1))
                .setLabel("each/" + number)
                .setScript(script)
                .putAllEnvironment(environment)
                .setAgentFields(fields)
                .setWorkspace(
                        new Workspace(List.of(new Workspace.Input("", UPLOAD, null, null, null)), null, null).json())
                .build();
        var output = new RunOutput(_ -> {});
        var client = new ArchiveClient((path, content, _) -> Future
                .succeededFuture(memory.compute(path, (_, known) -> content == null ? known : content)), () -> true,
                output);
        var files = new RunFiles(key, assign, client, new InputSources(shared, client, taskUid, Map::of, output),
                output);
        var request = Fixtures.stepRequest("items", "default", taskUid, 1, "coder-0", script, Map.of(), environment,
                new Limits(null, LastActivity.of(null), Duration.ZERO), 0, "",
                new ScriptApiAccess("http://127.0.0.1:1", "token"),
                new StepInputs(Optional::empty, Future.succeededFuture(List.of()), files, null, false));
        return shell.start(request, new Silent(output)).outcome().await();
    }

    private record Silent(RunOutput output) implements StepListener {
        @Override
        public void lines(List<String> lines) {}

        @Override
        public void progress(int percent, String message) {}
    }
}
