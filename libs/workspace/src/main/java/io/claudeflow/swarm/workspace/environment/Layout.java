package io.claudeflow.swarm.workspace.environment;

import java.nio.file.Path;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Where the user's folders are below a step's folder. The home folder is at {@code home}, and the rest of the machine at {@code disk}, so
 * relative paths between a project and its neighbours stay right. Pure.
 *
 * @param home the user's home folder; null: the step cannot have the user's paths
 * @param root the outermost folder of the project; null: the working directory has no path of the user
 * @param work the place of the working directory
 */
public record Layout(@Nullable String home, @Nullable String root, String work) {
    public static final String HOME = "home";
    public static final String WORK = "work";
    /** The place of a virtual environment whose folder has other files too. The step gets a new one there, which imports from it. */
    public static final String ENVIRONMENT = HOME + "/.swarm-venv";
    public static final Layout PLAIN = new Layout(null, null, WORK);
    private static final String DISK = "disk";

    /** The place of a path of the user. */
    public static String place(Path home, Path path) {
        return (path.startsWith(home) ? Path.of(HOME).resolve(home.relativize(path)) : Path.of(DISK + path)).toString();
    }

    /** The user's path of a place; empty for {@link #WORK} and below. */
    public Optional<Path> ownPath(String place) {
        var path = Path.of(place);
        if (home == null || path.startsWith(WORK)) {
            return Optional.empty();
        }
        return Optional.of(Path.of(path.startsWith(HOME) ? home : "/").resolve(path.getName(0).relativize(path)));
    }

    /** The place of the root, or else of the working directory. */
    public String top() {
        return home == null || root == null ? work : place(Path.of(home), Path.of(root));
    }
}
