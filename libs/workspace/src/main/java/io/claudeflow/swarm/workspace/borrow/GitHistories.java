package io.claudeflow.swarm.workspace.borrow;

import io.claudeflow.swarm.workspace.environment.Borrowed;
import io.claudeflow.swarm.workspace.input.UserRepository;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/**
 * The histories of a project's repositories, including its submodules.
 *
 * @param withheld the {@code .git} of each history that a step gets only if the user names it
 * @param anyTooLarge whether one of them is withheld for its size
 */
record GitHistories(List<Borrowed.History> shared, List<Path> withheld, boolean anyTooLarge) {
    /** A larger history takes too long to pack, unless the user asks for it. */
    private static final long MAX_BYTES = 1L << 30;

    /** @param leftOut the paths that the inputs leave out, which include the {@code .git} of each submodule */
    static GitHistories find(Scope scope, List<Path> leftOut, Set<Path> namedPaths)
            throws IOException, InterruptedException {
        var tops = new TreeSet<>(scope.projects().keySet());
        leftOut.stream()
                .filter(path -> path.endsWith(".git") && scope.contains(path))
                .forEach(path -> tops.add(path.resolveSibling("")));
        var shared = new ArrayList<Borrowed.History>();
        var withheld = new ArrayList<Path>();
        boolean anyTooLarge = false;
        for (var top : tops) {
            var git = top.resolve(".git");
            var repository = new UserRepository(top);
            if (!Files.exists(git) || !repository.top().equals(Optional.of(top))) {
                continue;
            }
            if (namedPaths.contains(git) || namedPaths.contains(top)
                    || repository.bytes() <= MAX_BYTES && !scope.swarmIgnore().namesCommitted(repository)) {
                repository.history(scope.place(top)).ifPresent(shared::add);
            } else {
                withheld.add(git);
                anyTooLarge |= repository.bytes() > MAX_BYTES;
            }
        }
        return new GitHistories(shared, withheld, anyTooLarge);
    }
}
