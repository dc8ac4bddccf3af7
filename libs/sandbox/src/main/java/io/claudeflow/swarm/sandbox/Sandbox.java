package io.claudeflow.swarm.sandbox;

import io.claudeflow.swarm.workspace.environment.Borrowed;
import io.claudeflow.swarm.workspace.environment.CredentialFiles;
import io.claudeflow.swarm.workspace.environment.Layout;
import io.claudeflow.swarm.workspace.environment.StepMount;
import io.claudeflow.swarm.workspace.environment.StepView;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** Keeps commands from the user's files, the agent's tokens and other steps. Any thread; blocks. */
public final class Sandbox {
    private static final Path SEATBELT = Path.of("/usr/bin/sandbox-exec");

    /** In a pod, the test starts a JVM, which is slow on a busy node. */
    private static final Duration TEST_LIMIT = Duration.ofMinutes(1);

    private final SandboxConfig config;
    private boolean tried;
    /** The way that has worked last. */
    private volatile Overlays overlays = Overlays.OUTER_NAMESPACE;

    public Sandbox(SandboxConfig config) {
        this.config = config;
    }

    /** Finds the programs of the system that make a sandbox. */
    interface Programs {
        Path find(String name) throws IOException;
    }

    /** The best view that this machine can give a step of a local swarm. Overlays are tried for each step, because they depend on the file systems. */
    public StepView.Mode mode(Borrowed list, Layout layout, StepFolder folder) throws IOException {
        var ownPaths = Stream.of(layout.home(), layout.root()).filter(Objects::nonNull).map(Path::of).toList();
        if (Files.isExecutable(SEATBELT) || ownPaths.isEmpty() || config.volumes()
                .paths()
                .stream()
                .anyMatch(volume -> ownPaths.stream().anyMatch(volume::startsWith))) {
            return StepView.Mode.OTHER_PATH;
        }
        var samples = samples(list, folder);
        for (var way : Stream.concat(Stream.of(overlays), Stream.of(Overlays.values())).distinct().toList()) {
            if (works(way, samples, folder)) {
                overlays = way;
                return StepView.Mode.OVERLAYS;
            }
        }
        return StepView.Mode.OWN_PATH;
    }

    /** An overlay for one borrowed folder on each file system. */
    private static List<StepMount> samples(Borrowed list, StepFolder folder) throws IOException {
        var byDevice = new HashMap<Object, Path>();
        var sources = Stream.of(list.toolchains(), list.project(), list.dependencies(), list.withOverlays())
                .flatMap(part -> part.items().stream())
                .filter(item -> item.kind() != Borrowed.Kind.TEXT)
                .map(item -> Path.of(item.from()));
        for (var source : Stream.concat(sources, Stream.of(folder.work())).filter(Files::isDirectory).toList()) {
            byDevice.putIfAbsent(Files.getAttribute(source, "unix:dev"), source);
        }
        return byDevice.values()
                .stream()
                .map(source -> new StepMount(StepMount.Access.OVERLAY, source, source))
                .toList();
    }

    private boolean works(Overlays way, List<StepMount> samples, StepFolder folder) throws IOException {
        // The layers of the test are apart from those of the step's commands.
        var step = Files.createDirectories(StepMount.layers(folder.root()).resolve("test"));
        try {
            var command = new ArrayList<>(way.launcher(samples, step, this::program));
            command.addAll(List.of("--unshare-pid", "--ro-bind", "/", "/", "--proc", "/proc"));
            for (var sample : samples) {
                command.addAll(way.options(sample, step));
            }
            command.add("true");
            return IsolationProbe.failure(command, config.path(), TEST_LIMIT).isEmpty();
        } catch (IOException missingProgram) {
            return false;
        }
    }

    /**
     * Plans the sandbox for all commands of a step, and adapts their variables. Call it before the first one runs. Fails if this machine cannot make a
     * sandbox.
     */
    public Isolation of(StepFolder folder, Map<String, String> variables, StepView view) throws IOException {

        variables.putIfAbsent("CLAUDE_CODE_TMPDIR", folder.temporary().toString());
        if (config.privateFolders().isEmpty()) {
            var pod = PodSandbox.of(config, folder);
            tryOnce(pod, "/usr/bin/env", folder,
                    () -> "check that the pod's seccomp profile allows Landlock, and that its volumes are folders");
            return pod;
        }
        Files.createDirectory(folder.sandboxTemporary());
        // The folder behind /tmp is a mount of its own, so that it cannot be replaced by a link.
        var writable = new ArrayList<>(List.of(folder.root(), folder.sandboxTemporary()));
        config.volumes().paths().forEach(volume -> writable.add(config.volumes().real(volume.toString())));
        var plan = SandboxPlan.of(Stream.concat(config.privateFolders().stream(), view.projects().stream()).toList(),
                variables.getOrDefault("PATH", ""),
                Stream.concat(Stream.of(config.caBundle()), view.readable().stream()).toList(),
                writable,
                path -> view.replaces(path) && !path.startsWith(config.machineFolder()));
        view.readable().addAll(plan.readable());
        plan.readable().forEach(path -> view.concealed().addAll(CredentialFiles.in(path)));
        if (Files.isExecutable(SEATBELT)) {
            var programs = Files.createDirectory(folder.root().resolve("bin"));
            Executables.install(Sandbox.class, "mktemp", programs, config.path());
            variables.put("PATH", programs + ":" + variables.get("PATH"));
            variables.put(SeatbeltProfile.FOLDER_VARIABLE, SeatbeltProfile.folderName(folder));
        }
        var way = overlays;
        Isolation local = (command, _, _) -> wrap(command, plan, view, way, folder);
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

    private List<String> wrap(List<String> command, SandboxPlan plan, StepView view, Overlays way, StepFolder folder)
            throws IOException {
        if (Files.isExecutable(SEATBELT)) {
            var profile = SeatbeltProfile.of(plan, folder, view.concealed(), SandboxMounts.pinned(view, folder));
            return Stream.concat(Stream.of(SEATBELT.toString(), "-p", profile), command.stream()).toList();
        }
        var mounts = new SandboxMounts(plan, view, config.volumes(), folder);
        mounts.removeLinks();
        return new Bubblewrap(config.volumes(), program("bwrap"), program("bash"), program("env"), false).run(
                way.launcher(mounts.overlays(), folder.root(), this::program), mounts.options(way), command,
                view.work());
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
                : "allow user namespaces for bubblewrap, on Ubuntu in AppArmor as docs/guides/local-swarm.md shows";
    }

    private static IOException unavailable(String problem, String advice) {
        return new IOException("no sandbox can be made (" + problem + "); " + advice
                + ". To let the task reach all your files instead, use --no-sandbox or spec.sandbox: false");
    }

    /** For a task that has not chosen whether its shell gets a sandbox, and gets none by default. */
    public static String unsandboxedWarning(boolean local) {
        return "the model's shell can "
                + (local ? "read and change all your files" : "read the agent's token and the files of other tasks")
                + "; choose with spec.sandbox, --sandbox or --no-sandbox";
    }
}
