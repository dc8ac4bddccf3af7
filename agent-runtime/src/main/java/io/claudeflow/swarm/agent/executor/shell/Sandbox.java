package io.claudeflow.swarm.agent.executor.shell;

import io.claudeflow.swarm.agent.environment.FileTrees;
import io.claudeflow.swarm.agent.files.Folder;
import io.claudeflow.swarm.mesh.agent.AgentVariables;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** Keeps commands from the user's files, the agent's tokens and other steps. Any thread; blocks. */
final class Sandbox {
    private static final Path SEATBELT = Path.of("/usr/bin/sandbox-exec");

    /** In a pod, the test starts a JVM, which is slow on a busy node. */
    private static final Duration TEST_LIMIT = Duration.ofMinutes(1);

    private final ShellConfig config;
    private boolean tried;

    Sandbox(ShellConfig config) {
        this.config = config;
    }

    /**
    * Plans the sandbox for all commands of a step, and adapts their variables. Call it before the first one runs. Fails if this machine cannot make a
    * sandbox. The agent's token is not in it, so a step submits tasks only through its agent, and these get a sandbox too.
    *
    * @param hidden the user's projects, of which only the borrowed paths can be read
    */
    Isolation of(StepFolder folder, Map<String, String> variables, List<Path> hidden, List<Path> borrowed)
            throws IOException {
        variables.keySet().removeAll(Set.of(AgentVariables.SHARED_WORKSPACE, AgentVariables.SCRIPT_TOKEN_FILE));
        variables.putIfAbsent("CLAUDE_CODE_TMPDIR", folder.temporary().toString());
        if (!config.local()) {
            var pod = PodSandbox.of(config, folder);
            tryOnce(pod, "/usr/bin/env", folder,
                    () -> "check that the pod's seccomp profile allows Landlock, and that its volumes are folders");
            return pod;
        }
        // The inner folders are mounts of their own, so that they cannot be replaced by links.
        var writable = new ArrayList<>(
                List.of(folder.root(), folder.work(), Files.createDirectory(folder.sandboxTemporary())));
        config.volumes().paths().forEach(volume -> writable.add(config.volumes().real(volume.toString())));
        var plan = SandboxPlan.of(Stream.concat(config.privateFolders().stream(), hidden.stream()).toList(),
                variables.getOrDefault("PATH", ""),
                Stream.concat(Stream.of(CaBundle.file(config.workspace())), borrowed.stream()).toList(), writable);

        if (Files.isExecutable(SEATBELT)) {
            var programs = Files.createDirectory(folder.root().resolve("bin"));
            ScriptRuntime.writeCommand("mktemp", programs, config.path());
            variables.put("PATH", programs + ":" + variables.get("PATH"));
        }
        Isolation local = (command, _, _) -> wrap(command, plan, folder);
        tryOnce(local, "true", folder, () -> advice(Path.of("/")));
        return local;
    }

    /** A sandbox that cannot start would otherwise look like a command that fails, for example like a check that rejects a patch. */
    private synchronized void tryOnce(Isolation sandbox, String command, StepFolder folder, Supplier<String> advice)
            throws IOException {
        if (!tried) {
            var problem = IsolationProbe.failure(sandbox.wrap(List.of(command), folder.work(), folder.root()),
                    config.path(), TEST_LIMIT);
            if (problem.isPresent()) {
                throw unavailable(problem.get(), advice.get());
            }
            tried = true;
        }
    }

    private List<String> wrap(List<String> command, SandboxPlan plan, StepFolder folder) throws IOException {
        if (Files.isExecutable(SEATBELT)) {
            return Stream.concat(Stream.of(SEATBELT.toString(), "-p", plan.seatbeltProfile()), command.stream())
                    .toList();
        }
        var options = plan.bubblewrapOptions(config.volumes(), folder);
        // Bubblewrap creates its mount points, and would follow a link that an earlier command has left in their place.
        for (var option : options) {
            if (option.startsWith("/tmp/")) {
                FileTrees.remove(new Folder(folder.sandboxTemporary()).resolve(Path.of(option).getName(1).toString()));
            }
        }
        return new Bubblewrap(config.volumes(), program("bwrap"), program("bash"), program("env"), false)
                .run(options, command, folder.work());
    }

    private Path program(String name) throws IOException {
        return Executables.find(name, config.path())
                .orElseThrow(() -> unavailable(name + " is not on the PATH", "install the package bubblewrap"));
    }

    /** What to do if the program for the sandbox is installed on the machine with that root folder, and fails. */
    static String advice(Path root) {
        if (Stream.of(".dockerenv", "run/.containerenv", "run/secrets/kubernetes.io")
                .map(root::resolve)
                .anyMatch(Files::exists)) {
            return "the swarm runs in a container, which forbids the namespaces that bubblewrap needs. Start the swarm outside it, or start the container with"
                    + " --security-opt seccomp=unconfined --security-opt apparmor=unconfined --security-opt systempaths=unconfined (runArgs in devcontainer.json)";
        }
        return Files.isExecutable(SEATBELT)
                ? "start the swarm from a terminal that is not in a sandbox itself"
                : "allow user namespaces for bubblewrap, on Ubuntu in AppArmor as docs/your-files.md shows";
    }

    private static IOException unavailable(String problem, String advice) {
        return new IOException("no sandbox can be made (" + problem + "); " + advice
                + ". To let the task reach all your files instead, use --no-sandbox or spec.sandbox: false");
    }
}
