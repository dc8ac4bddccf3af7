package io.claudeflow.swarm.agent.executor.shell;

import io.claudeflow.swarm.kit.text.TextDecoder;
import io.claudeflow.swarm.workspace.environment.OfflineSettings;
import java.io.IOException;
import java.nio.file.Files;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/** Runs a task's set-up, and passes the variables that it exports on to the later commands. Blocks. */
record SetupScript(String script, StepCommands commands) {
    private static final int ERROR_LINES = 5;
    private static final String RUN = "set -e; swarm_save() { export -n PWD OLDPWD SHLVL %s; export -p >\"$0.exports\"; }; trap swarm_save EXIT; . \"$0\"; swarm_save";
    /** This runs inside the sandbox, where a variable such as LD_PRELOAD can do no harm. */
    private static final String LOAD_EXPORTS = "[ ! -e \"$0.exports\" ] || . \"$0.exports\"; exec \"$@\"";
    /** With these exit codes, wget and curl report a failure of the network even if they are told to print nothing. */
    private static final Set<Integer> FAILED_DOWNLOAD = Set.of(4, 6, 7);

    /**
     * Returns the launch of the later commands, with the exported variables. Throws SetupFailedException.
     *
     * @param own the launch of the set-up itself, which may have the network although the later commands do not
     */
    StepCommands.Launch run(StepCommands.Launch own, StepCommands.Launch later)
            throws IOException, InterruptedException {
        var file = Files.writeString(own.folder().root().resolve("setup.sh"), TextDecoder.plain(script)).toString();
        commands.say("the set-up runs" + (own.offline() ? " on changed files, and so without the network" : ""));
        var run = RUN.formatted(later.offline() ? String.join(" ", OfflineSettings.PROXIES) : "");
        var exit = commands.run(own, "set-up", List.of(own.bash(), "-c", run, file), null);
        if (!exit.succeeded()) {
            throw failure(exit, own, file);
        }
        return new StepCommands.Launch(later.folder(), later.variables(), later.isolation(), later.sandboxed(),
                later.offline(), later.bash(), later.path(), List.of(later.bash(), "-p", "-c", LOAD_EXPORTS, file),
                null);
    }

    private SetupFailedException failure(StepCommands.Exit exit, StepCommands.Launch launch, String file) {
        var lines = exit.output().tail().replace(file + ": ", "").lines().filter(line -> !line.isBlank()).toList();
        boolean failedDownload = launch.offline() && FAILED_DOWNLOAD.contains(exit.code())
                && script.matches("(?s).*\\b(curl|wget)\\b.*");
        return new SetupFailedException("the set-up has failed"
                + (exit.stop() == null ? " with exit code " + exit.code() : ", because " + exit.stop().reason())
                + lines.stream()
                        .skip(Math.max(0, lines.size() - ERROR_LINES))
                        .map(line -> "\n" + line)
                        .collect(Collectors.joining()),
                exit.code(), exit.stop() == null && (failedDownload || launch.networkNeed(exit).isPresent()));
    }
}
