package io.claudeflow.swarm.agent.executor.shell;

import io.claudeflow.swarm.agent.executor.StepRequest;
import io.claudeflow.swarm.agent.output.RunOutput;
import io.claudeflow.swarm.agent.workspace.RunFiles;
import io.claudeflow.swarm.kit.text.TextDecoder;
import io.claudeflow.swarm.mesh.agent.AgentVariables;
import io.claudeflow.swarm.mesh.hivemind.StepKey;
import io.claudeflow.swarm.sandbox.Executables;
import io.claudeflow.swarm.sandbox.Isolation;
import io.claudeflow.swarm.sandbox.PodSandbox;
import io.claudeflow.swarm.sandbox.Sandbox;
import io.claudeflow.swarm.sandbox.StepFolder;
import io.claudeflow.swarm.workspace.environment.DownloadCache;
import io.claudeflow.swarm.workspace.environment.Layout;
import io.claudeflow.swarm.workspace.environment.MachineLock;
import io.claudeflow.swarm.workspace.environment.StepView;
import io.claudeflow.swarm.workspace.files.WorkingCopy;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Prepares the folder of one attempt for its commands: cached downloads, borrowed dependencies, a git repository, variables, the sandbox, and
 * the set-up. The set-up comes last, because the agent must not write to paths that sandboxed code has had a chance to replace by links.
 */
final class StepEnvironment {
    private static final int SETUP_ERROR_LINES = 5;
    private static final String RUN_SETUP = "set -e; swarm_save() { export -n PWD OLDPWD SHLVL; export -p >\"$0.exports\"; }; trap swarm_save EXIT; . \"$0\"; swarm_save";
    /** This runs inside the sandbox, where a variable such as LD_PRELOAD can do no harm. */
    private static final String LOAD_EXPORTS = "[ ! -e \"$0.exports\" ] || . \"$0.exports\"; exec \"$@\"";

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

    /** What all steps of an agent share. */
    record Shared(ShellConfig config, ScriptRuntime runtime, Sandbox sandbox) {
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

    /** @param resumes whether the folder has a file with the last checkpoint's data */
    StepCommands.Launch prepare(@Nullable WorkingCopy copy, boolean resumes) throws IOException, InterruptedException {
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
        var variables = variables(resumes);
        if (request.inputs().sandboxed() && !sandboxed) {
            output.warn(
                    "its commands ran without a sandbox, and could read the agent's token; set spec.sandbox: true in the SwarmCluster, or accept this with --no-sandbox or spec.sandbox: false in the task");
        }
        if (sandboxed) {
            // Without the agent's token, a step submits tasks only through its agent, and these get a sandbox too.
            variables.keySet().removeAll(Set.of(AgentVariables.SHARED_WORKSPACE, AgentVariables.SCRIPT_TOKEN_FILE));
        }
        var isolation = sandboxed
                ? shared.sandbox().of(folder, variables, view)
                : shared.runtime().isolation();
        notes(LongVariables.move(variables, folder.variables()));
        var launch = new StepCommands.Launch(folder, isolation.variables(variables), isolation, sandboxed,
                isolation instanceof PodSandbox, shared.bash(),
                shared.config().path());
        var ready = setup == null ? launch : setUp(launch, setup);
        if (copy != null && setup != null) {
            copy.keepOutOfChanges();
        }
        if (borrowing != null) {
            borrowing.ready();
        }
        return ready;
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
                            + " hide it with spec.sandbox: true in the SwarmCluster, or let the step have it with spec.sandbox: false in the task");
        }
        if (files != null && files.workspace().hasFiles() && request.script().contains(AgentVariables.PATCH)) {
            var patch = folder.root().resolve("changes.patch");
            files.writePatch(patch);
            variables.put(AgentVariables.PATCH, patch.toString());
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

    private StepCommands.Launch setUp(StepCommands.Launch launch, String script)
            throws IOException, InterruptedException {
        var file = Files.writeString(folder.root().resolve("setup.sh"), TextDecoder.plain(script)).toString();
        commands.say("the set-up runs");
        var exit = commands.run(launch, "set-up", List.of(launch.bash(), "-c", RUN_SETUP, file), null);
        if (!exit.succeeded()) {
            var lines = exit.output().tail().replace(file + ": ", "").lines().filter(line -> !line.isBlank()).toList();
            throw new SetupFailedException("the set-up has failed"
                    + (exit.stop() == null ? " with exit code " + exit.code() : ", because " + exit.stop().reason())
                    + lines.stream()
                            .skip(Math.max(0, lines.size() - SETUP_ERROR_LINES))
                            .map(line -> "\n" + line)
                            .collect(Collectors.joining()),
                    exit.code());
        }
        saveDownloads();
        Isolation exported = (command, work, root) -> launch.isolation()
                .wrap(Stream.concat(Stream.of(launch.bash(), "-p", "-c", LOAD_EXPORTS, file), command.stream())
                        .toList(), work, root);
        return new StepCommands.Launch(folder, launch.variables(), exported, sandboxed, launch.landlock(),
                launch.bash(), launch.path());
    }

    /** Without a set-up, it is the baseline that fills the caches of Go and Maven. */
    void baselineEnded() {
        if (setup == null && borrowing != null) {
            saveDownloads();
        }
    }

    /** In a changed copy, code from a model may have written them. */
    private void saveDownloads() {
        try {
            if (files == null || files.unchanged()) {
                cache().save();
            }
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

    /** The lock between the steps that work on the same inputs, and so may use the same ports. */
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
