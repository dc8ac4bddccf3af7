package io.claudeflow.swarm.agent.executor.shell;

import io.claudeflow.swarm.kit.process.NewSession;
import io.claudeflow.swarm.kit.retry.Backoff;
import io.claudeflow.swarm.sandbox.Executables;
import io.claudeflow.swarm.sandbox.Landlock;
import io.claudeflow.swarm.sandbox.PodSandbox;
import java.io.FileInputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Stream;

/**
 * All processes of a step: the main process, its process group, and (on Linux, from /proc) processes that have left the group but were
 * started with the step's marker in their environment. {@link #kill} returns at once and may be called on any thread; all other methods
 * block, briefly, and run on the step's virtual thread.
 */
final class StepProcesses {
    private static final Path PROC = Path.of("/proc");
    private static final Path NO_INPUT = Path.of("/dev/null");
    private static final boolean LINUX = Files.isReadable(PROC.resolve("self/environ"));
    /** The main processes of all steps in this JVM, which no step needs to examine. */
    private static final Set<Long> MAINS = ConcurrentHashMap.newKeySet();
    /** Up to this number, process IDs are checked one by one, which is quicker than listing all processes. */
    private static final int FEW = 512;
    private static final Duration MIN_POLL_INTERVAL = Duration.ofMillis(20);
    private static final Duration MAX_POLL_INTERVAL = Duration.ofMillis(200);
    /** How often {@link #killAll} looks for processes that were started while others were killed. */
    private static final int ROUNDS = 20;
    private static final Duration EXEC_POLL_INTERVAL = Duration.ofMillis(1);
    private static final int MAX_EXEC_POLLS = 400;
    private static final int LOAD_BYTES = 128;
    private static final int THREADS = 17;
    private static final int VSIZE = 20;
    private static final int STARTCODE = 23;
    private static final int EXIT_SIGNAL = 35;
    /** Within this time after a step's start, the kernel cannot have used all process IDs again (there are 32,768 or more). */
    private static final Duration YOUNG = Duration.ofSeconds(5);

    private final Process main;
    private final boolean ownGroup;
    private final boolean landlock;
    private final String marker;
    private final long begin = System.nanoTime();

    private volatile boolean killed;

    /** @param ownGroup whether the main process leads its own process group */
    StepProcesses(Process main, boolean ownGroup, StepCommands.Launch launch) {
        landlock = launch.isolation() instanceof PodSandbox;
        this.main = main;
        this.ownGroup = ownGroup;
        this.marker = ScriptEnvironment.MARKER + "=" + launch.folder().marker();
        MAINS.add(main.pid());
        var _ = main.onExit().thenRun(() -> MAINS.remove(main.pid()));
    }

    /**
     * Starts a step's main process, in a session of its own if the system allows that.
     *
     * @param input whether the agent writes to its standard input
     */
    static StepProcesses start(List<String> command, StepCommands.Launch launch, boolean input) throws IOException {
        var variables = launch.variables();
        var folder = launch.folder();
        var source = Objects.requireNonNullElse(launch.input(), NO_INPUT);
        var direct = input ? null : SessionProcess.start(command, variables, folder.work(), source);
        if (direct != null) {
            return new StepProcesses(direct, true, launch);
        }
        var setsid = NewSession.prefix(program -> Executables.find(program, launch.path()));
        var builder = new ProcessBuilder(Stream.concat(setsid.stream(), command.stream()).toList())
                .directory(folder.work().toFile())
                .redirectInput(
                        input ? ProcessBuilder.Redirect.PIPE : ProcessBuilder.Redirect.from(source.toFile()));
        builder.environment().clear();
        builder.environment().putAll(variables);
        return new StepProcesses(builder.start(), !setsid.isEmpty(), launch);
    }

    Process main() {
        return main;
    }

    /** Kills the process group. Processes that have left it are killed by {@link #killAll}. */
    void kill() {
        killed = true;
        signal(Posix.SIGKILL);
    }

    private void signal(int signal) {
        // The process ID is certain to be the step's group only while the main process is alive.
        if (main.isAlive()) {
            var descendants = ownGroup ? List.<ProcessHandle>of() : main.descendants().toList();
            if ((!ownGroup || !Posix.signalGroup(main.pid(), signal)) && !(main instanceof SessionProcess)) {
                // There is no group, or setsid(2) has not been called yet.
                end(main.toHandle(), signal);
            }
            descendants.forEach(process -> end(process, signal));
        }
    }

    private static void end(ProcessHandle process, int signal) {
        if (signal == Posix.SIGKILL) {
            process.destroyForcibly();
        } else {
            process.destroy();
        }
    }

    /** Sends SIGTERM to all processes and waits until they have ended, at most for {@code grace}. */
    void terminate(Duration grace) throws InterruptedException {
        long end = System.nanoTime() + grace.toNanos();
        if (!killed) {
            var members = strays().stream().filter(this::isInGroup).toList();
            boolean reachesGroup = ownGroup && main.isAlive();
            signal(Posix.SIGTERM);
            // A second signal would run a script's trap again, or end its clean-up.
            strays().stream().filter(one -> !(reachesGroup && members.contains(one))).forEach(ProcessHandle::destroy);
        }
        var backoff = new Backoff(MIN_POLL_INTERVAL, MAX_POLL_INTERVAL);
        while (!killed && System.nanoTime() < end && (main.isAlive() || !strays().isEmpty())) {
            Thread.sleep(backoff.next());
        }
    }

    /** Kills all remaining processes; returns how many there were besides the main process. */
    int killAll() throws InterruptedException {
        kill();
        if (!LINUX && ownGroup) {
            Posix.signalGroup(main.pid(), Posix.SIGKILL);
        }
        if (landlock) {
            // The main process adopts what its children leave behind. The search below finds those processes only after it has ended.
            main.waitFor();
        }
        var ended = new HashSet<ProcessHandle>();
        for (int round = 0; round < ROUNDS; round++) {
            var strays = strays();
            if (strays.isEmpty()) {
                break;
            }
            strays.forEach(ProcessHandle::destroyForcibly);
            ended.addAll(strays);
            Thread.sleep(MIN_POLL_INTERVAL);
        }
        return ended.size();
    }

    /** The step's live processes without the main process. */
    private List<ProcessHandle> strays() {
        if (!LINUX) {
            return main.descendants().toList();
        }
        try {
            return candidates().stream()
                    .filter(pid -> !MAINS.contains(pid) && isOfStep(PROC.resolve(String.valueOf(pid))))
                    .flatMap(pid -> ProcessHandle.of(pid).stream())
                    .toList();
        } catch (IOException e) {
            return main.descendants().toList();
        }
    }

    /**
     * The processes that may belong to the step. Reading the environment of every process of the machine after each step would cost more
     * than most steps do. While a step is young, its processes have higher IDs than its main process, unless the IDs have wrapped around.
     */
    private List<Long> candidates() throws IOException {
        long last = lastNumber();
        if (System.nanoTime() - begin < YOUNG.toNanos() && last >= main.pid() && last - main.pid() <= FEW) {
            return newest(last);
        }
        var all = new ArrayList<Long>();
        try (DirectoryStream<Path> processes = Files.newDirectoryStream(PROC, "[0-9]*")) {
            processes.forEach(process -> all.add(Long.valueOf(process.getFileName().toString())));
        }
        // Read after the processes were listed, so that a wrap-around before the listing is noticed.
        boolean ascending = System.nanoTime() - begin < YOUNG.toNanos() && lastNumber() >= main.pid();
        all.removeIf(pid -> ascending ? pid <= main.pid() : pid == main.pid());
        return all;
    }

    private List<Long> newest(long last) {
        var alive = new ArrayList<Long>();
        for (long pid = main.pid() + 1; pid <= last; pid++) {
            // A process can only begin a session, not join one. So an older session, or that of another step, has none of this step's processes.
            long session = Posix.session(pid);
            if (ownGroup ? session == main.pid() || session > main.pid() && !MAINS.contains(session) : session >= 0) {
                alive.add(pid);
            }
        }
        return alive;
    }

    /** The process ID that the kernel assigned last. */
    private static long lastNumber() throws IOException {
        try (var in = new FileInputStream("/proc/loadavg")) {
            var line = new byte[LOAD_BYTES];
            var load = new String(line, 0, in.read(line), StandardCharsets.US_ASCII).strip();
            return Long.parseLong(load.substring(load.lastIndexOf(' ') + 1));
        }
    }

    private boolean isInGroup(ProcessHandle process) {
        try {
            return stat(PROC.resolve(String.valueOf(process.pid())))[2].equals(String.valueOf(main.pid()));
        } catch (IOException | RuntimeException gone) {
            return false;
        }
    }

    private boolean isOfStep(Path process) {
        try {
            var fields = stat(process);
            // A thread has a folder too, and no exit signal.
            if (fields[0].equals("Z") && fields[THREADS].equals("1") || fields[0].equals("X")
                    || fields[EXIT_SIGNAL].equals("-1")) {
                return false;
            }
            return ownGroup && Long.parseLong(fields[2]) == main.pid()
                    || landlock && isSandboxOrphan(process)
                    || new String(environment(process), StandardCharsets.ISO_8859_1).contains(marker);
        } catch (IOException | RuntimeException gone) {
            // The process has ended, or belongs to another user.
            return false;
        }
    }

    /**
    * A sandbox in a pod has no namespace that would end its processes, and these can drop the marker. But its main process adopts all that lose their
    * parent, so a sandboxed process without a main process above it is left over.
    */
    private static boolean isSandboxOrphan(Path process) throws IOException {
        if (Files.readAllLines(process.resolve("limits"))
                .stream()
                .noneMatch(line -> line.matches(Landlock.MARKING_LIMIT + " +0 +0 .*"))) {
            return false;
        }
        for (var parent = stat(process)[1]; !parent.equals("0"); parent = stat(PROC.resolve(parent))[1]) {
            if (MAINS.contains(Long.valueOf(parent))) {
                return false;
            }
        }
        return true;
    }

    /** The format is "pid (name) state parent group ...". The name may contain any character, so these fields begin with the state. */
    private static String[] stat(Path process) throws IOException {
        var stat = Files.readString(process.resolve("stat"), StandardCharsets.ISO_8859_1);
        return stat.substring(stat.lastIndexOf(')') + 2).split(" ", -1);
    }

    /** In the middle of execve(2) a process has memory, but neither code nor an environment yet. This waits for them. */
    private static byte[] environment(Path process) throws IOException {
        var environment = Files.readAllBytes(process.resolve("environ"));
        boolean loading = true;
        for (int round = 0; environment.length == 0 && loading && round < MAX_EXEC_POLLS; round++) {
            var fields = stat(process);
            loading = fields[STARTCODE].equals("0") && !fields[VSIZE].equals("0");
            if (loading) {
                LockSupport.parkNanos(EXEC_POLL_INTERVAL.toNanos());
            }
            environment = Files.readAllBytes(process.resolve("environ"));
        }
        return environment;
    }
}
