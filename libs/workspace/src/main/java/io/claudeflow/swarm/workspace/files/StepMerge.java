package io.claudeflow.swarm.workspace.files;

import java.io.IOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Merges the changes of a task's steps by lines. Each step's change is applied to the result so far as {@code git cherry-pick} applies a commit: the
 * base of the merge is the version with which that step began. So chains and diamonds of steps need no knowledge of the task's graph. Blocks.
 */
public final class StepMerge {
    private final String diffCommand;
    /** The edits of each path that a step has changed, in their order. */
    private final Map<String, List<Edit>> edits = new HashMap<>();
    /** The present versions of these paths. A path that is missing here has no file now. */
    private final NavigableMap<String, FileVersion> files = new TreeMap<>();

    private record Edit(String step, @Nullable FileVersion before, @Nullable FileVersion after) {
        /** Returns nothing if this edit conflicts with that version. */
        Optional<Result> applyTo(@Nullable FileVersion present) throws IOException {
            if (present != null && after != null) {
                return FileMerge.of(before, present, after).map(Result::new);
            }
            return FileVersion.same(present, before) || FileVersion.same(present, after)
                    ? Optional.of(new Result(after))
                    : Optional.empty();
        }
    }

    /** @param file null if the path has no file */
    private record Result(@Nullable FileVersion file) {}

    /** @param diffCommand the command that prints the task's changes, which the message of a conflict proposes */
    public StepMerge(String diffCommand) {
        this.diffCommand = diffCommand;
    }

    /**
     * Adds the changes of a step, after those of all steps that it depends on. After a {@link MergeConflictException}, this merge is of no further use.
     *
     * @param step the step's name for the option {@code --step}
     */
    public void add(String step, Changes changes) throws IOException {
        // Deletions come first, because a deletion may make room for a file or a folder of the same name.
        for (var path : changes.paths().stream().sorted(Comparator.comparing(changes.after()::containsKey)).toList()) {
            add(path, new Edit(step, changes.before().get(path), changes.after().get(path)));
        }
    }

    private void add(String path, Edit edit) throws IOException {
        var earlier = edits.computeIfAbsent(path, _ -> new ArrayList<>());
        var result = earlier.isEmpty() ? Optional.of(new Result(edit.after())) : edit.applyTo(files.get(path));
        if (result.isEmpty()) {
            throw new MergeConflictException(path, opponent(earlier, edit).step(), edit.step(), diffCommand);
        }
        var file = result.get().file();
        var obstacle = file == null ? null : FileMerge.obstacle(files, path).orElse(null);
        if (obstacle != null) {
            throw new MergeConflictException(obstacle + " and " + path + ", because a file cannot also be a folder",
                    Objects.requireNonNull(edits.get(obstacle)).getLast().step(), edit.step(), diffCommand);
        }
        earlier.add(edit);
        files.compute(path, (_, _) -> file);
    }

    /** Finds the earlier edit that conflicts with that edit even without the others. If there is none, it is the last edit with another result. */
    private static Edit opponent(List<Edit> earlier, Edit edit) throws IOException {
        var unseen = earlier.getLast();
        for (var other : earlier) {
            var alone = other.applyTo(edit.before());
            if (alone.isPresent() && edit.applyTo(alone.get().file()).isEmpty()) {
                return other;
            }
            if (!FileVersion.same(other.after(), edit.before())) {
                unseen = other;
            }
        }
        return unseen;
    }

    /** Returns the changes of all steps together, against the files with which the first steps began. */
    public Changes changes() throws IOException {
        var changes = new Changes();
        for (var path : edits.entrySet()) {
            changes.put(path.getKey(), path.getValue().getFirst().before(), files.get(path.getKey()));
        }
        return changes;
    }
}
