package io.claudeflow.swarm.sandbox;

import io.claudeflow.swarm.workspace.environment.Borrowed;
import io.claudeflow.swarm.workspace.environment.CredentialFiles;
import io.claudeflow.swarm.workspace.environment.Layout;
import io.claudeflow.swarm.workspace.environment.NetworkNeed;
import io.claudeflow.swarm.workspace.environment.StepMount;
import io.claudeflow.swarm.workspace.environment.StepView;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Keeps commands from the user's files, the agent's tokens, other steps and the network. Any thread; blocks. */
public final class Sandbox {
    private static final Path SEATBELT = Path.of("/usr/bin/sandbox-exec");

    /** In a pod, the test starts a JVM, which is slow on a busy node. */
    private static final Duration TEST_LIMIT = Duration.ofMinutes(1);

    private final SandboxConfig config;
    private final Set<Network> tried = EnumSet.noneOf(Network.class);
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
     * Plans the sandbox for all commands of a step, and adapts their variables. Call it before the first one runs.
     *
     * @param agentPort the port on 127.0.0.1 that commands reach even without the network
     */
    public StepSandbox of(StepFolder folder, Map<String, String> variables, StepView view, int agentPort)
            throws IOException {
        variables.putIfAbsent("CLAUDE_CODE_TMPDIR", folder.temporary().toString());
        if (config.privateFolders().isEmpty()) {
            var pod = PodSandbox.of(config, folder);
            var proxies = ClosedPorts.ofProxies(variables);
            return network -> tested(network == Network.CLOSED ? pod.closing(proxies) : pod, network, "/usr/bin/env",
                    folder,
                    () -> "check that the pod's seccomp profile allows Landlock, and that its volumes are folders");
        }
        Files.createDirectory(folder.sandboxTemporary());
        // The folder behind /tmp is a mount of its own, so that it cannot be replaced by a link.
        var writable = new ArrayList<>(List.of(folder.root(), folder.sandboxTemporary()));
        config.volumes().paths().forEach(volume -> writable.add(config.volumes().real(volume.toString())));
        var plan = SandboxPlan.of(Stream.concat(config.privateFolders().stream(), view.projects().stream()).toList(),
                variables.getOrDefault("PATH", ""),
                Stream.concat(Stream.of(config.caBundle(), SmallJvm.JAVA_HOME), view.readable().stream()).toList(),
                writable,
                path -> view.replaces(path) && !path.startsWith(config.machineFolder()));
        view.readable().addAll(plan.readable());
        plan.readable().forEach(path -> view.concealed().addAll(CredentialFiles.in(path)));
        if (Files.isExecutable(SEATBELT)) {
            var programs = Files.createDirectory(folder.root().resolve("bin"));
            Executables.install(Sandbox.class, "mktemp", programs, config.path());
            variables.put("PATH", programs + ":" + variables.get("PATH"));
            variables.put(SeatbeltProfile.FOLDER_VARIABLE, SeatbeltProfile.folderName(folder));
            return network -> tested(seatbelt(plan, view, folder, network), network, "true", folder,
                    () -> advice(Path.of("/")));
        }
        var way = overlays;
        var loopback = new OwnLoopback(folder, agentPort);
        return new StepSandbox() {
            @Override
            public Isolation with(Network network) throws IOException {
                return tested(bubblewrap(plan, view, way, folder, network, network == Network.CLOSED ? loopback : null),
                        network, "true", folder, () -> advice(Path.of("/")));
            }

            @Override
            public void close() throws IOException {
                loopback.close();
            }
        };
    }

    /** Tries each kind of sandbox once. One that cannot start would otherwise look like a command that fails, for example like a check that rejects a patch. */
    private synchronized Isolation tested(Isolation sandbox, Network network, String command, StepFolder folder,
            Supplier<String> advice) throws IOException {
        if (!tried.contains(network)) {
            var problem = IsolationProbe.failure(sandbox.wrap(List.of(command), folder.work(), folder.root()),
                    config.path(), TEST_LIMIT);
            if (problem.isPresent()) {
                throw unavailable(problem.get(), advice.get() + (problem.get().matches(".*(loopback|relay).*")
                        ? ". To keep the sandbox and leave the network open, use " + NetworkNeed.OPTION
                        : ""));
            }
            tried.add(network);
        }
        return sandbox;
    }

    private static Isolation seatbelt(SandboxPlan plan, StepView view, StepFolder folder, Network network) {
        var profile = SeatbeltProfile.of(plan, folder, view.concealed(), SandboxMounts.pinned(view, folder), network);
        return new Isolation() {
            @Override
            public List<String> wrap(List<String> command, Path work, Path root) {
                return Stream.concat(Stream.of(SEATBELT.toString(), "-p", profile), command.stream()).toList();
            }

            @Override
            public Map<String, String> variables(Map<String, String> ofCommand) {
                return network == Network.CLOSED ? SeatbeltProfile.withIpv4ForJava(ofCommand) : ofCommand;
            }
        };
    }

    /** @param loopback null: the command shares the machine's network */
    private Isolation bubblewrap(SandboxPlan plan, StepView view, Overlays way, StepFolder folder, Network network,
            @Nullable OwnLoopback loopback) {
        return new Isolation() {
            @Override
            public List<String> wrap(List<String> command, Path work, Path root) throws IOException {
                var mounts = new SandboxMounts(plan, view, config.volumes(), folder,
                        network == Network.OPEN ? DatabaseSockets.find() : List.of());
                mounts.removeLinks();
                var bash = program("bash");
                var env = program("env");
                return new Bubblewrap(config.volumes(), program("bwrap"), bash, env, false).run(
                        way.launcher(mounts.overlays(), folder.root(), Sandbox.this::program),
                        mounts.options(way, loopback == null ? List.of() : loopback.options()),
                        loopback == null ? command : loopback.wrap(command, bash, env), view.work());
            }

            @Override
            public int ownProcesses() {
                return loopback == null ? 1 : Relay.OWN_PROCESSES;
            }

            @Override
            public boolean hasOwnLoopback() {
                return loopback != null;
            }
        };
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
}
