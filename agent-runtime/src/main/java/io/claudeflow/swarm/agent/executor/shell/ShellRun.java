package io.claudeflow.swarm.agent.executor.shell;

import io.claudeflow.swarm.agent.checkpoint.CheckpointData;
import io.claudeflow.swarm.agent.executor.Reuse;
import io.claudeflow.swarm.agent.executor.StepOutcome;
import io.claudeflow.swarm.agent.executor.StepRequest;
import io.claudeflow.swarm.agent.result.InlineResult;
import io.claudeflow.swarm.agent.workspace.ItemInputs;
import io.claudeflow.swarm.agent.workspace.ProtectedFileException;
import io.claudeflow.swarm.agent.workspace.RunFiles;
import io.claudeflow.swarm.agent.workspace.StepItem;
import io.claudeflow.swarm.kit.error.SwarmException;
import io.claudeflow.swarm.kit.text.TextDecoder;
import io.claudeflow.swarm.kit.time.AwakeClock;
import io.claudeflow.swarm.mesh.agent.AgentVariables;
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
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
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
    /** Null: the run has a folder of its own. */
    private @Nullable ItemFolder itemFolder;
    private @Nullable ItemInputs itemInputs;
    /** Whether the script has run, and nothing can use its folder any more. */
    private boolean leavesFolder;

    ShellRun(StepEnvironment.Shared shared, StepRequest request, StepCommands commands) {
        this.shared = shared;
        this.request = request;
        this.commands = commands;
        files = request.inputs().files();
        script = TextDecoder.plain(request.script());
    }

    StepOutcome run() {
        String bash;
        try {
            bash = shared.bash();
        } catch (IOException e) {
            return StepOutcome.notStarted(String.valueOf(e.getMessage()));
        }
        try (files) {
            var checkpoint = request.inputs().checkpoint().restore();
            var ended = lookAtInputs();
            return ended.isPresent() ? ended.get() : runInNewFolder(bash, checkpoint.orElse(null), false);
        } catch (IOException e) {
            return StepOutcome.notStarted("the last checkpoint could not be restored: " + e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return StepOutcome.notStarted("the agent was interrupted");
        }
    }

    /** Returns an outcome if the step needs no folder, because it has a kept result or lacks its inputs. */
    private Optional<StepOutcome> lookAtInputs() {
        try {
            var reused = Reuse.outcome(request);
            if (reused.isEmpty() && files != null) {
                itemInputs = installsNothing() ? ItemInputs.of(files) : null;
            }
            return reused;
        } catch (SwarmException | IOException e) {
            return Optional.of(withoutFiles(e));
        }
    }

    private boolean installsNothing() {
        return request.fields().setup() == null && request.fields().borrow() == null;
    }

    private StepOutcome withoutFiles(Exception cause) {
        var message = String.valueOf(cause.getMessage());
        if (cause instanceof MergeConflictException) {
            var masked = request.mask().on(message);
            return StepOutcome.notStarted(masked).as(StepOutcome.End.NO_ANSWER, masked);
        }
        return notStarted(cause instanceof IOException ? "its files could not be fetched: " + message : message);
    }

    /** An item gets the folder of an earlier item of its script, if one is free. */
    private StepFolder takeFolder() throws IOException {
        boolean isItem = files == null
                ? installsNothing() && request.environment().containsKey(AgentVariables.ITEM)
                : itemInputs != null;
        if (!isItem) {
            return shared.config().createFolder(request, script);
        }
        var key = new ItemFolder.Key(request.taskUid(), script, itemInputs == null ? null : itemInputs.key());
        var spare = shared.spares().take(key);
        if (spare != null && !spare.suits(itemInputs)) {
            spare.remove();
            spare = null;
        }
        itemFolder = spare == null ? new ItemFolder(key, shared.config().createFolder(request, script)) : spare;
        return itemFolder.folder();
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
            folder = takeFolder();
        } catch (IOException e) {
            return StepOutcome.notStarted("no folder could be made for the step below " + config.workspace() + " ("
                    + e + "); check that the agent's workspace is there, writable and not full");
        }
        try {
            var outcome = run(bash, folder, checkpoint, withholds);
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
    private Optional<StepOutcome> run(String bash, StepFolder folder, @Nullable CheckpointData checkpoint,
            boolean withholds)
            throws IOException, InterruptedException {
        var program = new ArrayList<>(Shebang.command(script, bash));
        program.add(folder.script().toString());

        WorkingCopy work = null;
        StepItem item;
        try {
            if (itemFolder != null) {
                itemFolder.fill(itemInputs);
            } else if (files != null) {
                work = files.checkOut(folder.work().toRealPath(), request.inputs().borrowed());
            }
            item = files == null ? null : files.items().item();
        } catch (SwarmException | IOException e) {
            return Optional.of(withoutFiles(e));
        }
        if (checkpoint != null) {
            Files.write(folder.checkpoint(), checkpoint.bytes());
        }
        if (script.contains("\r\n")) {
            commands.say(
                    "some lines of the script end with a carriage return, as Windows writes them, and others do not: it stays, and"
                            + " commands take it for a part of their last word");
        }
        try (var environment = new StepEnvironment(shared, request, folder, commands)) {
            var launch = environment.prepare(work, checkpoint != null, withholds);
            if (environment.outdatedSource().isPresent() && !downloaded) {
                downloaded = true;
                return Optional.empty();
            }
            if (item != null && item.onStandardInput()) {
                // The agent opens this file outside the sandbox, so it is written after the set-up, and replaces any link of its name.
                launch = launch.reading(new Folder(folder.root()).write("item", item.data()));
            }
            var outcome = execute(program, environment, work, launch);
            leavesFolder = commands.stopped() == null && !commands.hasLostProcess();
            return Optional.of(outcome.end() == StepOutcome.End.SUCCEEDED && files != null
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

    private StepOutcome execute(List<String> program, StepEnvironment environment, @Nullable WorkingCopy work,
            StepCommands.Launch launch) throws IOException, InterruptedException {
        var step = files != null && files.workspace().hasFiles() ? files.step() : "";
        if (files != null && work != null && step.startsWith(StepKey.CHECK)) {
            return new CheckRun(request, files, commands, environment, launch).run(program, work,
                    exit -> outcome(exit, launch));
        }
        boolean sharesPorts = step.startsWith(StepKey.CANDIDATE) && !launch.isolation().hasOwnLoopback();
        try (var lock = sharesPorts ? environment.lock() : null) {
            var _ = lock != null && lock.acquire(MachineLock.Mode.PRESENT, () -> false);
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
    private StepOutcome stored(StepOutcome succeeded, RunFiles store, @Nullable WorkingCopy work) {
        try {
            store.store(itemFolder != null && itemInputs != null
                    ? itemFolder.workingCopy(itemInputs)
                    : Objects.requireNonNull(work), request.fields().protect());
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
            if (itemFolder == null) {
                shared.config().removeFolder(request, folder);
            } else if (leavesFolder && renew(itemFolder)) {
                shared.spares().keep(itemFolder);
            } else {
                itemFolder.remove();
            }
        } catch (IOException e) {
            commands.say("the step's folder " + folder.root() + " could not be removed: " + e);
        }
    }

    private boolean renew(ItemFolder folder) {
        try {
            return folder.renew(request, itemInputs);
        } catch (IOException e) {
            commands.say("the next item unpacks the inputs again: " + e);
            return false;
        }
    }
}
