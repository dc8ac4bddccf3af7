package io.claudeflow.swarm.agent.executor.shell;

import io.claudeflow.swarm.sandbox.Executables;
import io.claudeflow.swarm.sandbox.Isolation;
import io.claudeflow.swarm.sandbox.IsolationProbe;
import io.claudeflow.swarm.sandbox.StepFolder;
import io.claudeflow.swarm.workspace.environment.Trash;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;

/**
 * What an agent prepares once for all of its scripts.
 *
 * @param verbs     the folder with {@value #COMMAND}, put first on a script's PATH; empty: there is none
 * @param isolation shows volumes at their absolute paths
 * @param outgoing  a line for the start of each step's log; may be empty
 * @param bash empty: it is searched for each step
 */
public record ScriptRuntime(Optional<Path> verbs, Isolation isolation, String outgoing, Optional<Path> bash) {
    static final String COMMAND = "swarm-agent";
    static final ScriptRuntime NONE = new ScriptRuntime(Optional.empty(), Isolation.NONE, "", Optional.empty());
    private static final String FOLDER = ".swarm";

    /** Creates the files below the workspace and looks for an isolation that works. Blocking. */
    static ScriptRuntime prepare(ShellConfig config) throws IOException {
        new Trash(config.machineFolder()).emptyLater();
        StepFolder.removeStale(config.workspace());
        StepFolder.removeStaleLinks(config.workspace());
        var folder = config.workspace().toAbsolutePath().resolve(FOLDER);
        var verbs = Files.createDirectories(folder.resolve("bin"));
        Files.createDirectories(folder.resolve("root"));
        Executables.install(ScriptRuntime.class, COMMAND, verbs, config.path());
        var found = new IsolationProbe(config.sandbox(), folder).find();
        return new ScriptRuntime(Optional.of(verbs), found.isolation(), found.outgoing(),
                Executables.find("bash", config.path()));
    }

}
