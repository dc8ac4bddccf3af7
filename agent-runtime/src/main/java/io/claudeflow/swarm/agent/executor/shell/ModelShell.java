package io.claudeflow.swarm.agent.executor.shell;

import io.claudeflow.swarm.agent.executor.StepListener;
import io.claudeflow.swarm.agent.executor.StepOutcome;
import io.claudeflow.swarm.agent.executor.StepRequest;
import io.claudeflow.swarm.agent.llm.Tool;
import io.claudeflow.swarm.agent.result.InlineResult;
import io.claudeflow.swarm.kit.text.TextDecoder;
import io.claudeflow.swarm.sandbox.StepFolder;
import io.claudeflow.swarm.workspace.environment.FileTrees;
import io.claudeflow.swarm.workspace.environment.MachineLock;
import io.claudeflow.swarm.workspace.environment.NetworkNeed;
import io.claudeflow.swarm.workspace.files.WorkingCopy;
import java.io.Closeable;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ThreadLocalRandom;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The folder and the shell of one attempt of a conversation. One bash runs all commands, each in a subshell, so that they share one sandbox with
 * its background processes. Blocks; {@link #stop} and {@link #kill} may be called on any thread.
 */
public final class ModelShell implements Closeable {
    public static final String DESCRIPTION = "Runs a bash command without input. Returns its output, of a long one the beginning and the end, and its exit code unless that is 0."
            + " Each command begins in the working directory, and its cd and variables do not last. Files there stay. Background processes, git's stashes and commits,"
            + " packages that you install and temporary files (use $TMPDIR) may be lost later, which you are then told.";

    private static final String NO_NETWORK = "\n[The user has not given this shell the network. Use what is installed. If the task cannot be done so, say that in your answer.]";
    private static final Duration LAST_OUTPUT = Duration.ofSeconds(2);
    /** The line after a command. It has no letters or digits that could be a masked secret, apart from the exit code. */
    private final String endMark = ThreadLocalRandom.current()
            .ints(24, 0x10, 0x18)
            .mapToObj(Character::toString)
            .collect(Collectors.joining());

    private final ShellConfig config;
    private final StepRequest request;
    private final StepFolder folder;
    private final StepCommands commands;
    private final StepEnvironment environment;
    private final MachineLock presence;
    private StepCommands.@Nullable Launch launch;
    private @Nullable Session session;
    /** It also gets what background processes print between two commands. */
    private ScriptOutput output;
    private volatile CompletableFuture<Ended> current = new CompletableFuture<>();
    private int commandCount;

    /** @param failure empty: the command has succeeded */
    private record Ended(InlineResult output, String failure) {}

    private record Session(StepProcesses processes, OutputReader out, OutputReader err,
            CompletableFuture<Process> exit) {}

    ModelShell(StepEnvironment.Shared shared, StepRequest request, StepListener listener) throws IOException {
        this.request = request;
        config = shared.config();
        folder = config.createFolder(request, "");
        commands = new StepCommands(request, listener);
        environment = new StepEnvironment(shared, request, folder, commands);
        presence = environment.lock();
        output = new ScriptOutput(commands.listener());
    }

    public Path work() {
        return folder.work();
    }

    /** The working directory, as commands see it. */
    public Path shownWork() {
        return environment.work();
    }

    /** Call it once before the first command. Fails if the set-up does, or if this machine cannot make a sandbox that is needed. */
    public void prepare(WorkingCopy copy) throws IOException {
        try {
            launch = environment.prepare(copy, false, true);
        } catch (InterruptedException e) {
            throw interrupted(e);
        }
    }

    /**
     * Fails if the step is stopped meanwhile.
     *
     * @param maxChars a longer output loses its middle
     */
    public Tool.Output run(String command, Duration timeout, int maxChars) throws IOException {
        if (command.contains("\0")) {
            return new Tool.Output("A command cannot contain a NUL character.", true);
        }
        try {
            var running = session();
            var result = new CompletableFuture<Ended>();
            current = result;
            OutputReader.THREADS
                    .execute(() -> send(running.processes().main().getOutputStream(), TextDecoder.plain(command)));
            var why = commands.await(CompletableFuture.anyOf(result, running.exit()), timeout, () -> true);
            if (why == null && result.isDone()) {
                return shown(result.join().output(), result.join().failure(), maxChars);
            }
            running.processes().terminate(why == null ? Duration.ZERO : why.grace());
            endProcesses();
            if (commands.stopped() != null) {
                throw new InterruptedIOException("the step was stopped");
            }
            finish("");
            return shown(result.join().output(),
                    (why == null
                            ? "The shell was killed."
                            : "The command was stopped, because " + why.reason()
                                    + ". If it needs longer, set the argument timeout.")
                            + " All background processes have ended.",
                    maxChars);
        } catch (InterruptedException e) {
            throw interrupted(e);
        }
    }

    private Tool.Output shown(InlineResult whole, String failure, int maxChars) {
        var text = new ShownOutput(folder, environment.work(), request.mask()).ofCommand(whole, ++commandCount,
                maxChars);
        if (failure.isEmpty()) {
            return new Tool.Output(text, false);
        }
        boolean lacksNetwork = Objects.requireNonNull(launch).offline() && NetworkNeed.shownBy(text).isPresent();
        if (lacksNetwork) {
            commands.listener()
                    .output()
                    .warn("a command of the model has tried to use the network, which is closed; if the task needs it, use "
                            + NetworkNeed.OPTION);
        }
        return new Tool.Output((text + "\n" + failure).strip() + (lacksNetwork ? NO_NETWORK : ""), true);
    }

    private Session session() throws IOException {
        if (session == null || session.exit().isDone()) {
            endProcesses();
            var prepared = Objects.requireNonNull(launch);
            var _ = !prepared.isolation().hasOwnLoopback() && presence.acquire(MachineLock.Mode.PRESENT, () -> false);
            var loop = "exec 2>&1; while IFS= read -rd '' swarm_command; do (eval \"$swarm_command\") </dev/null; printf '\\n%s%s\\n' '"
                    + endMark + "' $?; done";
            var started = commands.start(prepared, List.of(prepared.bash(), "-c", loop, "bash"), true);
            var main = started.main();
            session = new Session(started, OutputReader.start(main.getInputStream(), request.mask(), this::read),
                    OutputReader.start(main.getErrorStream(), request.mask(), this::read), main.onExit());
        }
        return session;
    }

    private static void send(OutputStream shell, String command) {
        try {
            shell.write((command + "\0").getBytes(StandardCharsets.UTF_8));
            shell.flush();
        } catch (IOException ended) {
            // The caller also waits for the end of the shell.
        }
    }

    private synchronized void read(List<LineSplitter.Piece> pieces) {
        int from = 0;
        for (int at = 0; at < pieces.size(); at++) {
            var line = pieces.get(at).text();
            int mark = line.indexOf(endMark);
            if (mark >= 0) {
                output.standardOutput(
                        pieces.subList(from, at > from && pieces.get(at - 1).text().isEmpty() ? at - 1 : at));
                if (mark > 0) {
                    // A background process has printed this just before the mark.
                    output.standardOutput(List.of(
                            new LineSplitter.Piece(line.substring(0, mark).getBytes(StandardCharsets.UTF_8), false)));
                }
                var code = line.substring(mark + endMark.length());
                finish(code.equals(request.mask().on("0")) ? "" : "exit code " + code);
                from = at + 1;
            }
        }
        if (from < pieces.size()) {
            output.standardOutput(pieces.subList(from, pieces.size()));
        }
    }

    private synchronized void finish(String failure) {
        var whole = output.result();
        output = new ScriptOutput(commands.listener());
        current.complete(new Ended(whole, failure));
    }

    /** Call it once the model has answered, and its processes have ended. */
    public void warnOfEditsOutside() throws IOException {
        environment.warnOfEditsOutside();
    }

    /** Those of $HOME and $TMPDIR that have files. */
    public List<String> usedBesideWork() {
        return Stream.of("$HOME", "$TMPDIR")
                .filter(name -> !FileTrees.children(name.equals("$HOME") ? folder.home() : folder.temporary())
                        .isEmpty())
                .toList();
    }

    public void stop() {
        commands.stop(
                new StepCommands.Stop(StepOutcome.End.CANCELLED, "the step was stopped", request.limits().grace()));
    }

    public void kill(String reason) {
        commands.kill(reason);
    }

    /** Afterwards nothing changes the folder. */
    public void endProcesses() throws IOException {
        var running = session;
        session = null;
        try (presence) {
            if (running != null) {
                var _ = running.processes().killAll();
                var _ = running.out().await(LAST_OUTPUT) & running.err().await(LAST_OUTPUT);
            }
        } catch (InterruptedException e) {
            throw interrupted(e);
        }
    }

    private static IOException interrupted(InterruptedException cause) {
        Thread.currentThread().interrupt();
        return new IOException("the agent was interrupted", cause);
    }

    @Override
    public void close() throws IOException {
        try (environment) {
            endProcesses();
        }
        config.removeFolder(request, folder);
    }
}
