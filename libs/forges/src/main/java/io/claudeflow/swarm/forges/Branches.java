package io.claudeflow.swarm.forges;

import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/** The branches and commits of a {@link Forge}, which are reached through git. Any virtual thread; all methods block, and throw {@link ForgeException}. */
public interface Branches {
    /** The author of a commit that names none. */
    String DEFAULT_AUTHOR = "Swarm <swarm@noreply.invalid>";

    /**
     * A commit of the swarm. Its tree is that of the base with the changes, wherever it is placed.
     *
     * @param base the commit that the changes apply to
     * @param changes zip files with the old versions of files below {@code a/} and the new ones below {@code b/}, in the order of their steps
     * @param author {@code Name <address>} of the author and committer; empty: the swarm's own name
     * @param replaceable a tip of the branch that may be replaced although {@link #isReplaceable} says no; empty: none
     */
    record Commit(String branch, String base, List<Path> changes, String message, Instant time, String author,
            Placement placement, String replaceable) {}

    /** Where a {@link Commit} goes on its branch. */
    enum Placement {
        /** It follows the base, and replaces the swarm's earlier commits. If the server refuses that, it follows them too, as a merge commit. */
        REPLACE,
        /** It follows the swarm's last commit on the branch, or the base if there is none. */
        APPEND,
        /** It follows the base, which has to be the tip of the branch. People's commits may be below it, so no later commit replaces it. */
        ON_TIP
    }

    /** What has become of a {@link Commit}. */
    sealed interface Pushed {
        /**
         * The branch has this commit, with the wanted tree. It may have had it before.
         *
         * @param warnings about files that may not be stored as the repository expects
         * @param hooks those that the base has for the changed files. None of them has run
         */
        record Done(String commit, List<String> warnings, List<Hooks> hooks) implements Pushed {}

        /** The changes leave the tree of the base as it is, so nothing was pushed. */
        record Unchanged() implements Pushed {}

        /**
         * The tip of the branch does not allow that placement, so nothing was pushed.
         *
         * @param tip empty if the branch was deleted
         */
        record ChangedByPerson(String tip) implements Pushed {}
    }

    /**
     * The git hooks that a project keeps in one place.
     *
     * @param name that of their tool, or the path of their script
     * @param command runs them for all files; empty if there is no such command
     */
    record Hooks(String name, String file, String command) {}

    /** What merging a branch would do to its base. */
    enum Merge {
        CHANGES_NOTHING,
        CHANGES_FILES,
        CONFLICTS
    }

    /** The last commit of the branch; empty if there is no such branch. Unlike the tip of a pull request, it never lags behind a push. */
    Optional<String> tip(String branch);

    default boolean exists(String branch) {
        return tip(branch).isPresent();
    }

    /** Whether the swarm has made that commit, other than with {@link Placement#ON_TIP}. No work of a person is lost if such a tip is replaced. */
    boolean isReplaceable(String commit);

    /** Whether the branch exists, and ends with a commit that a person has made or has asked for. */
    default boolean isChangedByPerson(String branch) {
        return tip(branch).filter(commit -> !isReplaceable(commit)).isPresent();
    }

    /**
     * Creates or moves the branch in one atomic step, which fails if somebody has moved it meanwhile. Equal arguments give the same commit. Files are
     * stored as the repository's {@code .gitattributes} ask for.
     */
    Pushed push(Commit commit);

    /** Looks in the history of that tip for the commit that an earlier {@link #push} has placed directly on its base. */
    Optional<String> find(Commit commit, String tip);

    /** Whether that commit is the tip or one of its nearer ancestors. */
    boolean contains(String tip, String commit);

    /**
     * Changes nothing on the server.
     *
     * @param tip that of a branch on which only the swarm has committed
     */
    Merge tryMerge(String tip, String baseTip);
}
