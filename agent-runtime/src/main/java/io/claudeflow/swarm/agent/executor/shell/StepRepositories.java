package io.claudeflow.swarm.agent.executor.shell;

import io.claudeflow.swarm.agent.output.RunOutput;
import io.claudeflow.swarm.agent.workspace.RunFiles;
import io.claudeflow.swarm.sandbox.Executables;
import io.claudeflow.swarm.sandbox.StepFolder;
import io.claudeflow.swarm.workspace.environment.Borrowed;
import io.claudeflow.swarm.workspace.environment.FileTrees;
import io.claudeflow.swarm.workspace.environment.HistoryCache;
import io.claudeflow.swarm.workspace.environment.StepView;
import io.claudeflow.swarm.workspace.environment.TemporaryRepository;
import io.claudeflow.swarm.workspace.files.FileVersion;
import io.claudeflow.swarm.workspace.files.Folder;
import io.claudeflow.swarm.workspace.files.FolderScan;
import io.claudeflow.swarm.workspace.files.Git;
import io.claudeflow.swarm.workspace.files.WorkingCopy;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;

/** Gives a step its git repositories: one for each borrowed history, and one for the working directory if that is in none of them. Blocks. */
record StepRepositories(ShellConfig config, StepFolder folder, StepView view, RunOutput output) {
    void create(RunFiles files, WorkingCopy copy, List<Borrowed.History> histories) throws IOException {
        var inputs = files.commit();
        var git = Executables.find("git", config.path());
        if (inputs.isEmpty() || git.isEmpty()) {
            return;
        }
        boolean covered = false;
        for (var history : histories) {
            var top = new Folder(folder.root()).resolve(history.place());
            if (Files.isDirectory(top, LinkOption.NOFOLLOW_LINKS)) {
                covered |= addHistory(history, submodules(history, histories), new Git(git.get(), top), inputs.get(),
                        copy, files)
                        && folder.work().startsWith(top);
            }
        }
        try {
            if (!covered) {
                new TemporaryRepository(new Git(git.get(), folder.work()), copy.installed(), copy::isUntouched)
                        .create(inputs.get());
            }
            copy.keepOutOfChanges(".git");
        } catch (IOException e) {
            FileTrees.remove(folder.work().resolve(".git"));
            output.warn("the working directory is no git repository: " + e.getMessage());
        }
    }

    /** The commit of each repository directly inside this one, by its path. */
    private static Map<String, String> submodules(Borrowed.History outer, List<Borrowed.History> all) {
        var top = Path.of(outer.place());
        var submodules = new TreeMap<String, String>();
        all.stream()
                .filter(inner -> !inner.equals(outer) && Path.of(inner.place()).startsWith(top))
                .sorted(Comparator.comparing(Borrowed.History::place))
                .forEach(inner -> {
                    var path = top.relativize(Path.of(inner.place()));
                    if (submodules.keySet().stream().noneMatch(path::startsWith)) {
                        submodules.put(path.toString(), inner.head());
                    }
                });
        return submodules;
    }

    /** The top of the repository may be above the working directory, or below it. */
    private boolean addHistory(Borrowed.History history, Map<String, String> submodules, Git git,
            Map<String, FileVersion> inputs, WorkingCopy copy, RunFiles files)
            throws IOException {
        var top = git.folder();
        var outer = top.startsWith(folder.work()) ? "" : top.relativize(folder.work()) + "/";
        var inner = folder.work().startsWith(top) ? "" : folder.work().relativize(top) + "/";
        var tracked = new TreeMap<String, FileVersion>();
        inputs.forEach((path, file) -> {
            if (path.startsWith(inner) && !Path.of(path).endsWith(FolderScan.OUTER_RULES)
                    && submodules.keySet()
                            .stream()
                            .noneMatch(Path.of(outer + path.substring(inner.length()))::startsWith)) {
                tracked.put(path.substring(inner.length()), file);
            }
        });
        var ignored = Stream.concat(copy.installed().stream(), Stream.of(inner + FolderScan.OUTER_RULES))
                .filter(path -> path.startsWith(inner))
                .map(path -> outer + path.substring(inner.length()))
                .toList();
        try {
            var objects = new HistoryCache(config.machineFolder(), git.program()).objects(history, files::closeLater);
            new TemporaryRepository(git, ignored,
                    (path, file) -> copy.isUntouched(inner + path.substring(outer.length()), file))
                    .create(history, objects, outer, tracked, submodules);
            files.secrets().searchHistory(history, git, folder.root().resolve("history"));
            view.readable().add(objects);
            copy.keepOutOfChanges(inner + ".git");
            return true;
        } catch (IOException e) {
            FileTrees.remove(top.resolve(".git"));
            output.warn("the history of your repository is not borrowed: " + e.getMessage());
            return false;
        }
    }
}
