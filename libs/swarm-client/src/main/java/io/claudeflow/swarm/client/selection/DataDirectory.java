package io.claudeflow.swarm.client.selection;

import io.claudeflow.swarm.client.caller.Caller;
import io.claudeflow.swarm.client.caller.Phrases;
import io.claudeflow.swarm.client.caller.Usage;
import java.nio.file.Path;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Directory of a local swarm with its kubeconfig, journal, volumes and logs.
 *
 * @param path absolute
 * @param option the command line option that selects it, with a leading blank; empty for the default
 */
public record DataDirectory(Path path, String option) {
    /** Name of the default local swarm. */
    public static final String DEFAULT_NAME = "local";

    private static final Pattern NAME = Pattern.compile("[a-z0-9]([-a-z0-9]{0,38}[a-z0-9])?");

    /** The directory of {@code --data-dir}, else that of the swarm with this name. */
    public static DataDirectory of(Caller caller, @Nullable String name, @Nullable Path directory) {
        if (directory != null) {
            return new DataDirectory(caller.resolve(directory), " --data-dir " + Phrases.quoted(directory.toString()));
        }
        var chosen = name == null ? DEFAULT_NAME : name;
        Usage.require(NAME.matcher(chosen).matches(), "--swarm '" + chosen
                + "' is not allowed: use at most 40 lower-case letters, digits and hyphens, for example 'local'");
        var state = caller.variable("XDG_STATE_HOME");
        var base = state != null && Path.of(state).isAbsolute()
                ? Path.of(state)
                : caller.home().resolve(".local/state");
        return new DataDirectory(base.resolve("swarm").resolve(chosen),
                chosen.equals(DEFAULT_NAME) ? "" : " --swarm " + chosen);
    }

    /** The kubeconfig for clients; it exists while the swarm runs, and afterwards. */
    public Path kubeconfig() {
        return path.resolve("kubeconfig");
    }

    /** The record of the process that runs the swarm, see {@link RunRecord}. */
    public Path runRecord() {
        return path.resolve("run.properties");
    }

    /** Log of the API server, the controllers and the kubelet. */
    public Path log() {
        return path.resolve("logs").resolve("swarm.log");
    }

    /** Output of a detached swarm's process. */
    public Path console() {
        return path.resolve("logs").resolve("console.log");
    }
}
