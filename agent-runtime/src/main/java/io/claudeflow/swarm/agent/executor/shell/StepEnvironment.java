package io.claudeflow.swarm.agent.executor.shell;

import io.claudeflow.swarm.agent.executor.StepRequest;
import io.claudeflow.swarm.agent.output.RunOutput;
import io.claudeflow.swarm.agent.workspace.RunFiles;
import io.claudeflow.swarm.agent.workspace.WithheldChanges;
import io.claudeflow.swarm.mesh.agent.AgentVariables;
import io.claudeflow.swarm.mesh.hivemind.StepKey;
import io.claudeflow.swarm.sandbox.Executables;
import io.claudeflow.swarm.sandbox.Network;
import io.claudeflow.swarm.sandbox.Sandbox;
import io.claudeflow.swarm.sandbox.StepFolder;
import io.claudeflow.swarm.sandbox.StepSandbox;
import io.claudeflow.swarm.workspace.environment.DownloadCache;
import io.claudeflow.swarm.workspace.environment.Layout;
import io.claudeflow.swarm.workspace.environment.MachineLock;
import io.claudeflow.swarm.workspace.environment.OfflineSettings;
import io.claudeflow.swarm.workspace.environment.StepMount;
import io.claudeflow.swarm.workspace.environment.StepView;
import io.claudeflow.swarm.workspace.files.Folder;
import io.claudeflow.swarm.workspace.files.WorkingCopy;
import java.io.Closeable;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Prepares the folder of one attempt for its commands: cached downloads, borrowed dependencies, a git repository, variables, the sandbox, and
 * the set-up. The set-up comes last, because the agent must not write to paths that sandboxed code has had a chance to replace by links.
 */
final class StepEnvironment implements Closeable {
    private final Shared shared;
    private final StepRequest request;
    private final StepFolder folder;
    private final StepCommands commands;
    private final RunOutput output;
    private final boolean sandboxed;
    private final @Nullable RunFiles files;
    private final @Nullable String setup;
    private final Map<String, String> defaults = new HashMap<>();
    private @Nullable StepBorrowing borrowing;
    private StepView view;
    private @Nullable StepSandbox sandbox;
    private Optional<String> outdatedSource = Optional.empty();

    /** What all steps of an agent share. */
    record Shared(ShellConfig config, ScriptRuntime runtime, Sandbox sandbox, SpareFolders spares) {
        String bash() throws IOException {
            return runtime.bash()
                    .or(() -> Executables.find("bash", config.path()))
                    .orElseThrow(() -> new IOException("bash was not found on the PATH (" + config.path()
                            + "); install the package bash in the agent's image, or on this machine"))
                    .toString();
        }
    }

    StepEnvironment(Shared shared, StepRequest request, StepFolder folder, StepCommands commands) {
        this.shared = shared;
        this.request = request;
        this.folder = folder;
        this.commands = commands;
        output = commands.listener().output();
        sandboxed = shared.config().offersSandbox() && request.inputs().sandboxed();
        files = request.inputs().files();
        setup = cleansUp() ? null : request.fields().setup();
        view = new StepView(folder.root());
    }

    /** onExit has to run also when the set-up is what has failed. */
    private boolean cleansUp() {
        return files != null && files.step().equals(StepKey.EXIT);
    }

    /**
     * @param resumes whether the folder has a file with the last checkpoint's data
     * @param withholds whether a set-up runs before the changes of earlier steps are applied, and so keeps the network. Otherwise it runs on them without it
     */
    StepCommands.Launch prepare(@Nullable WorkingCopy copy, boolean resumes, boolean withholds)
            throws IOException, InterruptedException {
        if (setup != null || request.fields().borrow() != null) {
            cache().restore();
            borrow(copy);
            // Java does not take its home folder from $HOME.
            var home = view.mode() == StepView.Mode.OVERLAYS && !view.home().toString().contains(" ")
                    ? view.home()
                    : folder.shortRoot().resolve(Layout.HOME);
            defaults.put("MAVEN_OPTS",
                    (shared.config().inherited().getOrDefault("MAVEN_OPTS", "") + " -Duser.home=" + home).strip());
            defaults.put("GRADLE_USER_HOME", view.home() + "/.gradle");
            defaults.put("HOME", view.home().toString());
        }
        if (borrowing != null) {
            borrowing.addVariables(defaults, shared.config());
        }
        if (copy != null && files != null && needsRepository(files)) {
            new StepRepositories(shared.config(), folder, view, output).create(files, copy,
                    borrowing == null || cleansUp() ? List.of() : borrowing.list().repository().histories());
        }
        if (files != null && request.llm() != null) {
            files.merge().writeTo(new Folder(folder.temporary()));
        }
        var variables = variables(resumes);
        if (request.inputs().sandboxed() && !sandboxed) {
            output.warn(
                    "its commands ran without a sandbox, because the SwarmCluster has spec.sandbox: false; they had the network, and could read the agent's token");
        }
        if (sandboxed) {
            // Without the agent's token, a step submits tasks only through its agent, and these get a sandbox too.
            variables.keySet().removeAll(Set.of(AgentVariables.SHARED_WORKSPACE, AgentVariables.SCRIPT_TOKEN_FILE));
            sandbox = shared.sandbox().of(folder, variables, view, URI.create(request.scriptApi().url()).getPort());
        }
        notes(LongVariables.move(variables, folder.variables()));
        var network = Boolean.TRUE.equals(request.fields().network()) ? Network.OPEN : Network.CLOSED;
        var ready = launch(variables, network);
        if (setup != null) {
            boolean changed = files != null && !files.unchanged();
            var withheld = ready.offline() && changed && withholds && files != null && copy != null
                    ? new WithheldChanges(files, copy,
                            Files.createDirectories(StepMount.layers(folder.root()).resolve("withheld")),
                            folder.beforeSources())
                    : null;
            boolean unchanged = !changed || withheld != null;
            ready = new SetupScript(setup, commands)
                    .run(ready.offline() && unchanged ? launch(variables, Network.DOWNLOADS) : ready, ready);
            if (unchanged) {
                saveDownloads();
            }
            if (copy != null) {
                copy.keepOutOfChanges();
            }
            if (withheld != null) {
                outdatedSource = withheld.readMeanwhile();
                withheld.restore();
            }
        }
        if (borrowing != null) {
            borrowing.ready();
        }
        return ready;
    }

    /** Names a changed file that the set-up has read before its change, for example to build from it. Call it after {@link #prepare}. */
    Optional<String> outdatedSource() {
        return outdatedSource;
    }

    private StepCommands.Launch launch(Map<String, String> variables, Network network) throws IOException {
        var isolation = sandbox == null ? shared.runtime().isolation() : sandbox.with(network);
        boolean offline = sandboxed && network == Network.CLOSED;
        return new StepCommands.Launch(folder,
                isolation.variables(offline ? OfflineSettings.addedTo(variables) : variables), isolation, sandboxed,
                offline, shared.bash(), shared.config().path(), List.of(), null);
    }

    @Override
    public void close() throws IOException {
        if (sandbox != null) {
            sandbox.close();
        }
    }

    private void borrow(@Nullable WorkingCopy copy) throws IOException {
        var list = request.inputs().borrowed();
        if (list == null) {
            if (request.fields().borrow() != null) {
                output.warn(
                        "nothing is borrowed, because spec.borrow is from another swarm or no longer stored; submit the task again with --input, or with --setup");
            }
            return;
        }
        var lent = new StepBorrowing(list, request, folder, sandboxed ? shared.sandbox() : null,
                files != null && files.workspace().hasFiles() && !cleansUp(), output);
        borrowing = lent;
        if (files != null) {
            files.secrets().searchBorrowed(list);
        }
        view = lent.view();
        for (var path : lent.install(files == null || files.isCheck() ? List.of() : files.artifactPaths())) {
            if (copy != null && path.startsWith(folder.work())) {
                copy.keepOutOfChanges(folder.work().relativize(path).toString());
            }
        }
    }

    /** Null: the step borrows nothing. Call it after {@link #prepare}. */
    @Nullable
    StepBorrowing borrowing() {
        return borrowing;
    }

    /** The working directory, as commands see it. Call it after {@link #prepare}. */
    Path work() {
        return view.work();
    }

    void warnOfEditsOutside() throws IOException {
        if (borrowing != null) {
            borrowing.warnOfEditsOutside();
        }
    }

    /** A script that neither borrows nor has a set-up gets none, because each of thousands of items would pay for it. */
    private boolean needsRepository(RunFiles inputs) {
        return setup != null || borrowing != null || request.llm() != null || inputs.isCheck()
                || inputs.step().startsWith(StepKey.CANDIDATE);
    }

    private Map<String, String> variables(boolean resumes) throws IOException {
        defaults.keySet().removeAll(request.environment().keySet());
        defaults.putAll(ResultFiles.write(request.inputs().results(), folder.results()));
        var variables = ScriptEnvironment.of(shared.config(), shared.runtime().verbs(), request.with(defaults), folder,
                resumes);
        if (borrowing != null) {
            borrowing.translateNamed(variables);
        }
        PodHostResolver.replace(variables);
        var item = files == null ? null : files.items().item();
        if (item != null) {
            variables.compute(AgentVariables.ITEM, (_, _) -> item.text());
            if (item.text() == null && request.llm() == null && request.script().contains(AgentVariables.ITEM)) {
                output.warn(
                        "$ITEM is not set, because the item has more than 100 kB or a character with the code 0; read it from standard input");
            }
        }
        var kubernetes = shared.config().kubernetes();
        if (kubernetes != null && !request.inputs().sandboxed()) {
            kubernetes.giveTo(folder, variables);
        } else if (kubernetes != null && !sandboxed) {
            throw new IOException(
                    "this step needs a sandbox, but its pod has a token for the Kubernetes API;"
                            + " remove spec.sandbox: false from the SwarmCluster, or let the step have it with spec.sandbox: false in the task");
        }
        if (files != null && files.workspace().hasFiles() && request.script().contains(AgentVariables.PATCH)) {
            var patch = folder.root().resolve("changes.patch");
            files.writePatch(patch);
            variables.put(AgentVariables.PATCH, patch.toString());
        }
        var checkOutput = files == null ? Optional.<String>empty() : files.turn().outputForModel();
        if (checkOutput.isPresent()) {
            variables.put(AgentVariables.CHECK_OUTPUT,
                    Files.writeString(folder.root().resolve("check-output.txt"), checkOutput.get() + "\n").toString());
        }
        var leftOut = folder.root().resolve("left-out");
        if (files != null && files.turn().writeLeftOutParts(leftOut)) {
            variables.put(AgentVariables.LEFT_OUT, leftOut.toString());
        }
        return variables;
    }

    /** Logs hints about this run for the task's author. */
    private void notes(List<String> moved) {
        if (!shared.runtime().outgoing().isEmpty()) {
            commands.say(shared.runtime().outgoing());
        }
        if (!moved.isEmpty()) {
            commands.say(
                    "too long for programs that a script starts, so only bash itself has " + String.join(", ", moved));
        }
        for (var name : moved) {
            if (LongVariables.readByProgram(request.script(), name)) {
                output.warn(name
                        + " is too long for programs other than bash, which see it as unset; read the file in $SWARM_RESULTS instead");
            }
        }
    }

    /** Without a set-up, it is the baseline that fills the caches of Go and Maven. In a changed copy, code from a model may have written to them. */
    void baselineEnded() {
        if (setup == null && borrowing != null && (files == null || files.unchanged())) {
            saveDownloads();
        }
    }

    private void saveDownloads() {
        try {
            cache().save();
        } catch (IOException e) {
            output.warn("its downloads are not cached: " + e.getMessage());
        }
    }

    /** What a sandbox has written never runs outside one. */
    private DownloadCache cache() {
        var list = request.inputs().borrowed();
        var borrowed = list == null ? "" : list.projects().keySet() + " " + list.named().variables().keySet();
        return new DownloadCache(shared.config().machineFolder(),
                sandboxed + " " + (setup == null ? "borrow " + borrowed : "setup " + setup),
                folder.root(), DownloadCache.MAX_BYTES);
    }

    /** The lock between the steps that work on the same inputs and share a loopback, and so may use the same ports. */
    MachineLock lock() {
        return lock("ports");
    }

    /** The checks that wait for such a port are present in this lock. */
    MachineLock waiting() {
        return lock("waiting");
    }

    private MachineLock lock(String purpose) {
        return new MachineLock(shared.config().machineFolder(),
                purpose + (files == null ? "" : files.workspace().inputs()));
    }
}
