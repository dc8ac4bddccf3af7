package io.claudeflow.swarm.agent.executor.shell;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.Optional;
import java.util.UUID;

/**
 * What an agent prepares once for all of its scripts.
 *
 * @param verbs     the folder with {@value #COMMAND}, put first on a script's PATH; empty: there is none
 * @param isolation shows volumes at their absolute paths
 * @param outgoing  a line for the start of each step's log; may be empty
 * @param bash empty: it is searched for each step
 */
record ScriptRuntime(Optional<Path> verbs, Isolation isolation, String outgoing, Optional<Path> bash) {
    static final String COMMAND = "swarm-agent";
    static final ScriptRuntime NONE = new ScriptRuntime(Optional.empty(), Isolation.NONE, "", Optional.empty());
    private static final String FOLDER = ".swarm";

    /** Creates the files below the workspace and looks for an isolation that works. Blocking. */
    static ScriptRuntime prepare(ShellConfig config) throws IOException {
        StepFolder.removeStaleLinks(config.workspace());
        var folder = config.workspace().toAbsolutePath().resolve(FOLDER);
        var verbs = Files.createDirectories(folder.resolve("bin"));
        Files.createDirectories(folder.resolve("root"));
        writeCommand(COMMAND, verbs, config.path());
        var found = new IsolationProbe(config, folder).find();
        return new ScriptRuntime(Optional.of(verbs), found.isolation(), found.outgoing(),
                Executables.find("bash", config.path()));
    }

    /** Replaces the file atomically, because scripts of the agent's previous process may still read it. */
    static void writeCommand(String name, Path verbs, String path) throws IOException {
        String text;
        try (var resource = ScriptRuntime.class.getResourceAsStream(name)) {
            if (resource == null) {
                throw new IOException("the resource " + name + " is missing from the agent");
            }
            text = new String(resource.readAllBytes(), StandardCharsets.UTF_8);
        }
        var bash = Executables.find("bash", path).map(Path::toString).orElse("/usr/bin/env bash");
        var fresh = verbs.resolve(name + "-" + UUID.randomUUID());
        Files.writeString(fresh, "#!" + bash + text.substring(text.indexOf('\n')));
        if (!fresh.toFile().setExecutable(true, false)) {
            throw new IOException(fresh + " cannot be made executable");
        }
        Files.move(fresh, verbs.resolve(name), StandardCopyOption.ATOMIC_MOVE);
    }
}
