package io.claudeflow.swarm.agent.executor.shell;

import io.claudeflow.swarm.agent.checkpoint.CheckpointData;
import io.claudeflow.swarm.agent.executor.Reuse;
import io.claudeflow.swarm.agent.executor.StepOutcome;
import io.claudeflow.swarm.agent.executor.StepRequest;
import io.claudeflow.swarm.agent.result.InlineResult;
import io.claudeflow.swarm.agent.workspace.ProtectedFileException;
import io.claudeflow.swarm.agent.workspace.RunFiles;
import io.claudeflow.swarm.kit.error.SwarmException;
import io.claudeflow.swarm.kit.text.TextDecoder;
import io.claudeflow.swarm.kit.time.AwakeClock;
import io.claudeflow.swarm.mesh.agent.ExitMessage;
import io.claudeflow.swarm.mesh.agent.TestFinding;
import io.claudeflow.swarm.mesh.hivemind.StepKey;
import io.claudeflow.swarm.sandbox.StepFolder;
import io.claudeflow.swarm.workspace.environment.MachineLock;
import io.claudeflow.swarm.workspace.environment.NetworkNeed;
import io.claudeflow.swarm.workspace.files.Folder;
import io.claudeflow.swarm.workspace.files.MergeConflictException;
import io.claudeflow.swarm.workspace.files.WorkingCopy;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** One run of a script, from creating its folder to its outcome, on one virtual thread.  */
final class ShellRun {
    private static final int NOT_FOUND = 127;

    private final StepEnvironment.Shared shared;
    private final @Nullable RunFiles files;
    private final StepRequest request;
    private final StepCommands commands;
    private final long begin = AwakeClock.SYSTEM.nanos();
    private final String script;
    /** Whether a set-up of this run has had the network, and so has filled the cache of downloads. */
    private boolean downloaded;

    ShellRun(StepEnvironment.Shared shared, StepRequest request, StepCommands commands) {
        this.shared = shared;
        this.request = request;
        this.commands = commands;
        files = request.inputs().files();
        script = TextDecoder.plain(request.script());
    }

    StepOutcome run() {
        var config = shared.config();
        String bash;
        try {
            bash = shared.bash();
        } catch (IOException e) {
            return StepOutcome.notStarted(String.valueOf(e.getMessage()));
        }
        try (files) {
            var checkpoint = request.inputs().checkpoint().restore();
            return runInNewFolder(bash, checkpoint.orElse(null), false);
        } catch (IOException e) {
            return StepOutcome.notStarted("the last checkpoint could not be restored: " + e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return StepOutcome.notStarted("the agent was interrupted");
        }
    }

    /**
     * On changed files, the set-up has no network. If it needs the network, the run begins again with the set-up before the changes. That takes a new folder,
     * because the first set-up may have run code from a model. If the set-up turns out to build from the changed files, it gets one more try on them, with
     * the downloads that it has cached meanwhile.
     */
    private StepOutcome runInNewFolder(String bash, @Nullable CheckpointData checkpoint, boolean withholds)
            throws IOException, InterruptedException {
        var config = shared.config();
        StepFolder folder;
        try {
            folder = config.createFolder(request, script);
        } catch (IOException e) {
            return StepOutcome.notStarted("no folder could be made for the step below " + config.workspace() + " ("
                    + e + "); check that the agent's workspace is there, writable and not full");
        }
        try {
            if (checkpoint != null) {
                Files.write(folder.checkpoint(), checkpoint.bytes());
            }
            var outcome = run(bash, folder, checkpoint != null, withholds);
            if (outcome.isPresent()) {
                return outcome.get();
            }
            commands.say(
                    "the set-up has read a file that is changed, so it runs again on the changes, with its cached downloads");
        } catch (SetupFailedException e) {
            if (!e.lacksNetwork() || files == null) {
                return setupFailed(e);
            }
            var list = files.changedEarlier().stream().filter(NetworkNeed::listsDependencies).findFirst();
            if (list.isPresent()) {
                return lacksNetwork(e, list.get(), files);
            }
            commands.say(
                    "the set-up needs the network, so it runs again on the unchanged inputs, and the changes are applied after it");
        } finally {
            remove(folder);
        }
        return runInNewFolder(bash, checkpoint, !withholds);
    }

    /** The dependencies of the unchanged inputs would not show whether the changed list of dependencies works. */
    private StepOutcome lacksNetwork(SetupFailedException failure, String list, RunFiles inputs) {
        if (inputs.isCheck() && request.fields().network() == null) {
            commands.listener().output().found(TestFinding.CHECK_LACKS_NETWORK);
        }
        return setupFailed(failure).as(StepOutcome.End.NO_ANSWER, list
                + " is changed, and the set-up cannot install these dependencies without the network; use "
                + NetworkNeed.OPTION);
    }

    /** Returns nothing if the run has to begin again, with the set-up on the changed files. */
    private Optional<StepOutcome> run(String bash, StepFolder folder, boolean resumes, boolean withholds)
            throws SetupFailedException, InterruptedException {
        var program = new ArrayList<>(Shebang.command(script, bash));
        program.add(folder.script().toString());

        WorkingCopy work;
        try {
            var reused = Reuse.outcome(request);
            if (reused.isPresent()) {
                return reused;
            }
            work = files == null ? null : checkOut(files, folder.work().toRealPath());
            var item = files == null ? null : files.items().item();
            if (item != null && item.onStandardInput()) {
                program.addAll(0, List.of(bash, "-p", "-c", "exec \"$@\" <\"$0\"",
                        new Folder(folder.root()).write("item", item.data()).toString()));
            }
        } catch (SwarmException e) {
            return Optional.of(notStarted(String.valueOf(e.getMessage())));
        } catch (MergeConflictException e) {
            var message = request.mask().on(String.valueOf(e.getMessage()));
            return Optional.of(StepOutcome.notStarted(message).as(StepOutcome.End.NO_ANSWER, message));
        } catch (IOException e) {
            return Optional.of(notStarted("its files could not be fetched: " + e.getMessage()));
        }
        if (script.contains("\r\n")) {
            commands.say(
                    "some lines of the script end with a carriage return, as Windows writes them, and others do not: it stays, and"
                            + " commands take it for a part of their last word");
        }
        try (var environment = new StepEnvironment(shared, request, folder, commands)) {
            var launch = environment.prepare(work, resumes, withholds);
            if (environment.outdatedSource().isPresent() && !downloaded) {
                downloaded = true;
                return Optional.empty();
            }
            var outcome = execute(program, environment, work, launch);
            return Optional.of(outcome.end() == StepOutcome.End.SUCCEEDED && files != null && work != null
                    ? stored(outcome, files, work)
                    : outcome);
        } catch (SetupFailedException e) {
            throw e;
        } catch (IOException | IllegalArgumentException e) {
            return Optional.of(StepOutcome.notStarted("the script could not be started: " + e.getMessage()));
        } catch (SwarmException e) {
            return Optional.of(notStarted(String.valueOf(e.getMessage())));
        }
    }

    private WorkingCopy checkOut(RunFiles inputs, Path work) throws IOException {
        return request.fields().setup() == null && request.fields().borrow() == null
                ? inputs.items().checkOut(inputs, work)
                : inputs.checkOut(work, request.inputs().borrowed());
    }

    private StepOutcome execute(List<String> program, StepEnvironment environment, @Nullable WorkingCopy work,
            StepCommands.Launch launch) throws IOException, InterruptedException {
        var step = files != null && files.workspace().hasFiles() ? files.step() : "";
        if (files != null && work != null && step.startsWith(StepKey.CHECK)) {
            return new CheckRun(request, files, commands, environment, launch).run(program, work,
                    exit -> outcome(exit, launch));
        }
        try (var lock = environment.lock()) {
            var _ = step.startsWith(StepKey.CANDIDATE) && !launch.isolation().hasOwnLoopback()
                    && lock.acquire(MachineLock.Mode.PRESENT, () -> false);
            var exit = commands.run(launch, "script", program, null);
            environment.warnOfEditsOutside();
            environment.outdatedSource().map(CheckRun::outdatedBuild).ifPresent(commands.listener().output()::warn);
            if (request.fields().network() == null && launch.networkNeed(exit).isPresent()) {
                commands.listener()
                        .output()
                        .warn("the script seems to need the network, which the sandbox closes; use "
                                + NetworkNeed.OPTION);
            }
            return outcome(exit, launch);
        }
    }

    /** A check that has failed is a verdict on its patch. One that has not started is retried, or as the baseline ends its task. */
    private StepOutcome setupFailed(SetupFailedException failure) {
        var end = files != null && files.isCheck() && !files.step().startsWith(StepKey.INVALID)
                && !files.step().startsWith(StepKey.PROOF) && !files.step().equals(StepKey.BASELINE_AGAIN)
                        ? StepOutcome.End.NOT_STARTED
                        : StepOutcome.End.FAILED;
        return commands.unlessStopped(new StepOutcome(end, failure.exitCode(), "", false,
                Duration.ofNanos(AwakeClock.SYSTEM.nanos() - begin), String.valueOf(failure.getMessage())));
    }

    /** Its inputs are missing, perhaps because the step was stopped while it waited for them. */
    private StepOutcome notStarted(String reason) {
        return commands.unlessStopped(StepOutcome.notStarted(reason));
    }

    /** A step succeeds only when its artifacts are stored. */
    private StepOutcome stored(StepOutcome succeeded, RunFiles store, WorkingCopy work) {
        try {
            store.store(work, request.fields().protect());
            store.items().release(store, work);
            return succeeded;
        } catch (ProtectedFileException e) {
            return succeeded.as(StepOutcome.End.NO_ANSWER, request.mask().on(String.valueOf(e.getMessage())));
        } catch (IOException e) {
            return commands.unlessStopped(succeeded.as(StepOutcome.End.FAILED,
                    "its " + (store.workspace().hasFiles() ? "files" : "artifacts") + " could not be stored: "
                            + request.mask().on(String.valueOf(e.getMessage()))));
        }
    }

    private StepOutcome outcome(StepCommands.Exit ended, StepCommands.Launch launch) {
        var folder = launch.folder();
        var why = ended.stop();
        int exit = ended.code();
        var result = ended.output().result().masked(ended.masked());
        var problem = "";
        if (launch.sandboxed() && Files.isSymbolicLink(folder.result())) {
            problem = "the result file is a symbolic link, which is not followed out of a sandbox";
        } else if (Files.isRegularFile(folder.result())) {
            try {
                var read = BoundedResult.read(folder.result());
                result = new InlineResult(request.mask().on(read.value()), read.truncated(), read.flaw())
                        .masked(request.mask().variablesIn(read.value()));
            } catch (IOException e) {
                problem = "the result file could not be read: " + e.getMessage();
            }
        }
        var end = why != null
                ? why.end()
                : exit == 0 && problem.isEmpty() ? StepOutcome.End.SUCCEEDED : StepOutcome.End.FAILED;
        var message = why != null ? why.reason() : exit != 0 ? failure(exit, ended.output(), folder) : problem;
        return new StepOutcome(end, exit, result.value(), result.truncated(),
                Duration.ofNanos(AwakeClock.SYSTEM.nanos() - begin), message, null, result.flaw());
    }

    private String failure(int exit, ScriptOutput output, StepFolder folder) {
        // bash names the script's file, but its folder no longer exists when a person reads the message.
        var line = (files != null && files.isCheck() ? output.lastLines() : output.lastErrorLine())
                .replace(folder.script() + ": ", "");
        var sentence = ExitMessage.of(exit, line);
        return exit == NOT_FOUND && (line.endsWith("not found") || line.endsWith("No such file or directory"))
                ? sentence + "; install that command in the agent's image, or on this machine"
                : sentence;
    }

    private void remove(StepFolder folder) {
        try {
            shared.config().removeFolder(request, folder);
        } catch (IOException e) {
            commands.say("the step's folder " + folder.root() + " could not be removed: " + e);
        }
    }
}
