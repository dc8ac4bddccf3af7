package io.claudeflow.swarm.jobs.patch;

import io.claudeflow.swarm.client.caller.Listener;
import io.claudeflow.swarm.client.caller.Phrases;
import io.claudeflow.swarm.workspace.conflict.Conflict;
import io.claudeflow.swarm.workspace.input.InputFiles;
import io.claudeflow.swarm.workspace.input.StoppedMerge;
import io.claudeflow.swarm.workspace.input.UserRepository;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.Collection;
import java.util.List;
import java.util.TreeSet;
import java.util.stream.Collectors;

/** Tells the user how to finish a merge, a rebase or a cherry-pick that has stopped. The swarm never stages a file. Blocks. */
public final class MergeCommands {
    private MergeCommands() {}

    /**
     * Says nothing unless a merge has stopped in that folder. Call it when the folder's files have passed the check.
     *
     * @param written the paths of the patch that the folder has got
     * @param wholeFolder whether the task is known to have got the whole folder. Otherwise its check may have seen only the files of its patch
     */
    public static void say(Path folder, Collection<String> written, boolean wholeFolder, Listener listener)
            throws IOException, InterruptedException {
        var merge = StoppedMerge.in(folder).orElse(null);
        if (merge == null) {
            return;
        }
        // The check has failed while a conflict among its files was undecided, but it has not seen any other file.
        var checked = wholeFolder ? new InputFiles(folder, List.of(Path.of("."))).files().keySet() : written;
        var open = new TreeSet<>(merge.submodules());
        merge.conflicts(_ -> true)
                .files()
                .stream()
                .filter(file -> !file.undecided() || !checked.contains(file.path()))
                .map(Conflict::path)
                .forEach(open::add);
        var tracked = new UserRepository(folder).tracked();
        var toStage = new TreeSet<>(merge.unmerged());
        written.stream()
                .filter(path -> tracked.contains(path) || Files.exists(folder.resolve(path), LinkOption.NOFOLLOW_LINKS))
                .forEach(toStage::add);
        toStage.removeAll(open);

        var git = "  git -C " + Phrases.quoted(folder.toString()) + " ";
        if (!open.isEmpty()) {
            listener.warn("swarm: ", "these paths still have conflicts, which you have to resolve and stage yourself: "
                    + InputFiles.some(open.size(), open));
        }
        if (!toStage.isEmpty() || merge.continues()) {
            listener.say("To finish the " + merge.name() + ", read the resolved files, and then run:");
        }
        if (!toStage.isEmpty()) {
            // Git reads these characters as a pattern even in quotes, and would then stage further files.
            boolean hasPattern = toStage.stream().anyMatch(path -> path.matches("(?s):.*|.*[*?\\[\\\\].*"));
            listener.say(git + (hasPattern ? "--literal-pathspecs " : "") + "add -- "
                    + Phrases.printable(toStage.stream().map(Phrases::quoted).collect(Collectors.joining(" "))));
        }
        if (merge.continues()) {
            listener.say(git + merge.name() + " --continue");
        }
    }
}
