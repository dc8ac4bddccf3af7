package io.claudeflow.swarm.localswarm.up;

import io.claudeflow.swarm.client.caller.Caller;
import io.claudeflow.swarm.client.caller.ExitCode;
import io.claudeflow.swarm.client.caller.ProcessEnd;
import io.claudeflow.swarm.client.kube.KubeApi;
import io.claudeflow.swarm.client.selection.DataDirectory;
import io.claudeflow.swarm.client.selection.KubeTarget;
import io.claudeflow.swarm.client.selection.Lifetime;
import io.claudeflow.swarm.client.selection.RunRecord;
import io.claudeflow.swarm.client.yaml.Manifest;
import io.claudeflow.swarm.kit.error.ErrorCode;
import io.claudeflow.swarm.kit.error.SwarmException;
import io.claudeflow.swarm.kit.process.NewSession;
import io.claudeflow.swarm.kit.process.SearchPath;
import io.claudeflow.swarm.mesh.neural.NeuralVariables;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/** Runs a swarm in a background process that outlives this one. */
record Detached(Caller caller, UpRequest request) {
    /** The API server first reads all its objects, which may be gigabytes. */
    private static final Duration SERVED_WITHIN = Duration.ofMinutes(5);
    private static final long LOOK_MILLIS = 30;
    private static final Duration GRACE = Duration.ofSeconds(30);
    private static final int LAST_LINES = 5;
    /** The background process is the command {@code swarm up --serve}. */
    private static final String MAIN_CLASS = "io.claudeflow.swarm.cli.Main";

    /** Starts the process, shows its progress and returns. If the start fails or is interrupted, the process is stopped. */
    int run(List<Manifest> files, StartupView view) throws InterruptedException {
        long begin = System.nanoTime();
        DataFolder.make(request.data());
        var process = start();
        var abandon = new Thread(() -> {
            caller.listener().clear();
            process.destroy();
        }, "abandon");
        Runtime.getRuntime().addShutdownHook(abandon);
        try {
            var record = served(process);
            try (var api = KubeApi.open(new KubeTarget(request.data().kubeconfig(),
                    "the swarm does not answer; see " + request.data().log()))) {
                int exit = new SwarmStartup(caller, view, api, begin).run(files, record.terms(),
                        request.limit(),
                        "It runs in the background (process " + process.pid() + "). To end it:\n  " + caller.command()
                                + " down"
                                + request.data().option());
                Runtime.getRuntime().removeShutdownHook(abandon);
                return exit;
            }
        } catch (RuntimeException e) {
            Runtime.getRuntime().removeShutdownHook(abandon);
            if (process.isAlive()) {
                new SwarmShutdown(request.data(), caller).end(process.toHandle(), GRACE);
            }
            throw e;
        }
    }

    /** Starts the process, and returns as soon as its API server answers. Prints nothing. */
    void serve() throws InterruptedException {
        var process = start();
        try (var _ = ProcessEnd.onSignal(() -> abandon(process))) {
            var _ = served(process);
        } catch (SwarmException e) {
            abandon(process);
            throw e;
        }
    }

    private void abandon(Process process) {
        try {
            new SwarmShutdown(request.data(), caller).end(process.toHandle(), GRACE);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private Process start() {
        var builder = new ProcessBuilder(command()).directory(caller.directory().toFile())
                .redirectInput(new File("/dev/null"))
                .redirectErrorStream(true)
                .redirectOutput(request.data().console().toFile());
        builder.environment().computeIfPresent(NeuralVariables.RECOGNITION_MODELS, (name, _) -> caller.variable(name));
        builder.environment().remove("SWARM_TERMINAL");
        builder.environment().put("SWARM_BUILD", "off");
        try {
            return builder.start();
        } catch (IOException e) {
            throw new SwarmException(ErrorCode.INTERNAL, "the swarm's process cannot be started: " + e.getMessage(), e);
        }
    }

    /** The command line of this process, adapted for the new one; with setsid, if the system has it, for a session of its own. */
    private List<String> command() {
        var command = new ArrayList<String>();
        command.addAll(NewSession.prefix(SearchPath.parse(caller.variables().getOrDefault("PATH", ""))::find));
        // A job's process has the options and the class cache of a client. The launcher knows those of a swarm.
        var launcher = request.lifetime() == Lifetime.UNTIL_DOWN ? null : caller.variable("SWARM_LAUNCHER");
        command.addAll(launcher == null ? ownProgram() : List.of(launcher));
        command.addAll(List.of("up", "--serve"));
        command.addAll(request.options());
        return command;
    }

    private List<String> ownProgram() {
        var command = new ArrayList<String>();
        var info = ProcessHandle.current().info();
        command.add(info.command().orElse(Path.of(System.getProperty("java.home"), "bin", "java").toString()));
        var arguments = info.arguments().map(List::of).orElse(List.of());
        int main = arguments.indexOf(MAIN_CLASS);
        if (main >= 0) {
            command.addAll(arguments.subList(0, main + 1));
        } else {
            command.addAll(List.of("-cp", System.getProperty("java.class.path"), MAIN_CLASS));
        }
        return command;
    }

    private RunRecord served(Process process) throws InterruptedException {
        long end = System.nanoTime() + SERVED_WITHIN.toNanos();
        while (System.nanoTime() < end) {
            var record = RunRecord.running(request.data().runRecord())
                    .filter(run -> run.pid() == process.pid());
            if (record.isPresent()) {
                return record.get();
            }
            if (!process.isAlive()) {
                throw new SwarmException(process.exitValue() == ExitCode.OPEN_WORK
                        ? ExitCode.HAS_OPEN_WORK
                        : new ErrorCode("StartFailed", ErrorCode.Blame.RESOURCE), lastWords());
            }
            Thread.sleep(LOOK_MILLIS);
        }
        throw new SwarmException(ErrorCode.INDETERMINATE, "the API server was not there within "
                + SERVED_WITHIN.toSeconds() + " s; the start was given up, see " + request.data().log());
    }

    /** What the process of a swarm has told its user. */
    static List<String> messages(DataDirectory data) throws IOException {
        return Files.readAllLines(data.console())
                .stream()
                .filter(line -> line.startsWith("swarm: "))
                .map(line -> line.substring(7))
                .toList();
    }

    /** Output of the process before it ended: its error messages, else its last lines. */
    private String lastWords() {
        try {
            var lines = Files.readAllLines(request.data().console());
            var sentences = messages(request.data());
            var words = sentences.isEmpty()
                    ? lines.subList(Math.max(0, lines.size() - LAST_LINES), lines.size())
                    : sentences;
            return words.isEmpty()
                    ? "the swarm's process ended at once; see " + request.data().log()
                    : String.join("\n", words);
        } catch (IOException e) {
            return "the swarm's process ended at once, and " + request.data().console() + " cannot be read: "
                    + e.getMessage();
        }
    }
}
