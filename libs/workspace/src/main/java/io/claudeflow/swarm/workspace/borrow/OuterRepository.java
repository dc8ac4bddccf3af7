package io.claudeflow.swarm.workspace.borrow;

import io.claudeflow.swarm.kit.error.SwarmException;
import io.claudeflow.swarm.workspace.input.InputFiles;
import io.claudeflow.swarm.workspace.input.UserRepository;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;

/** The git repository around the current folder, if that is an input and only a subfolder of the repository. */
sealed interface OuterRepository {
    record None() implements OuterRepository {}

    /** A step gets all its sources. */
    record Shared(Path top, InputFiles files) implements OuterRepository {}

    /** A step gets it only if the user names it. */
    record Withheld(Path top) implements OuterRepository {}

    /** @param onlyIfNamed whether the repository is withheld unless it is among the named paths */
    static OuterRepository find(Path home, Path directory, InputFiles inputs, Set<Path> namedPaths, boolean onlyIfNamed)
            throws InterruptedException {
        if (!"".equals(inputs.folders().get(directory)) || !Scope.isUsableHome(home)) {
            return new None();
        }
        var repository = new UserRepository(directory);
        var top = repository.top().filter(directory::startsWith).orElse(directory);
        // The repository that some users have in their home folder is no project.
        if (top.equals(directory) || !Scope.canBeProject(home, top) || repository.tracked().isEmpty()) {
            return new None();
        }
        if (namedPaths.contains(top)) {
            return new Shared(top, new InputFiles(top, List.of(top)));
        }
        if (onlyIfNamed) {
            return new Withheld(top);
        }
        try {
            var files = new InputFiles(top, List.of(top));
            return files.withholdsTracked() ? new Withheld(top) : new Shared(top, files);
        } catch (SwarmException tooLarge) {
            return new Withheld(top);
        }
    }
}
