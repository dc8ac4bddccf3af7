package io.claudeflow.swarm.workspace.borrow;

import io.claudeflow.swarm.workspace.environment.FileTrees;
import io.claudeflow.swarm.workspace.environment.Layout;
import io.claudeflow.swarm.workspace.input.InputFiles;
import io.claudeflow.swarm.workspace.input.SwarmIgnore;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The part of the user's machine that is a task's project: its inputs, and for a subfolder of a repository the rest of that. All paths are real.
 *
 * @param directory the current folder
 * @param root the top of the repository if the step has that, and else the current folder
 * @param projects the place of each folder whose sources a step has, the inner ones first
 * @param sourceFolders the folders that have sources at any depth, apart from files such as .gitkeep
 * @param leftOut the files and folders that the step does not get as sources
 */
record Scope(Path home, Path directory, Path root, Layout layout, Map<Path, String> projects, Set<Path> sources,
        Set<Path> sourceFolders, Set<Path> leftOut, SwarmIgnore swarmIgnore) {
    /** @param tools the folders that a step has to find at their own paths */
    static Scope of(Path home, Path directory, InputFiles inputs, OuterRepository outer, List<Path> tools)
            throws IOException {
        var root = outer instanceof OuterRepository.Shared shared ? shared.top() : directory;
        var layout = layout(home, directory, root, inputs.folders().keySet(), tools);
        var projects = new TreeMap<Path, String>(Comparator.reverseOrder());
        inputs.folders().forEach((folder, place) -> {
            if (canBeProject(home, folder)) {
                projects.put(folder, Path.of(layout.work(), place).toString());
            }
        });
        var scans = new ArrayList<>(List.of(inputs));
        var leftOut = new TreeSet<>(inputs.ignored());
        if (outer instanceof OuterRepository.Shared(var top, var files)) {
            projects.put(top, layout.top());
            scans.add(files);
            files.ignored().stream().filter(path -> !path.startsWith(directory)).forEach(leftOut::add);
        }
        var sources = new TreeSet<Path>();
        scans.stream()
                .flatMap(scan -> scan.origins().stream())
                .forEach(file -> sources.add(UserShell.real(file.resolveSibling("")).resolve(FileTrees.name(file))));
        var swarmIgnore = new SwarmIgnore(
                Stream.concat(Stream.concat(sources.stream(), inputs.outerIgnoreFiles().stream()),
                        scans.stream().flatMap(scan -> scan.ignored().stream())).toList());
        return new Scope(home, directory, root, layout, projects, sources, foldersAbove(sources), leftOut, swarmIgnore);
    }

    /** The step's folder takes the path of the root, unless it would cover a tool that is inside the root and outside the sources. */
    private static Layout layout(Path home, Path directory, Path root, Set<Path> inputFolders, List<Path> tools) {
        if (!isUsableHome(home)) {
            return Layout.PLAIN;
        }
        boolean coversTool = root.equals(directory) && tools.stream()
                .anyMatch(tool -> tool.startsWith(root) && !tool.equals(root)
                        && inputFolders.stream().noneMatch(tool::startsWith));
        return canBeProject(home, root) && inputFolders.stream().anyMatch(folder -> folder.startsWith(root))
                && !coversTool
                        ? new Layout(home.toString(), root.toString(), Layout.place(home, directory))
                        : new Layout(home.toString(), null, Layout.WORK);
    }

    private static Set<Path> foldersAbove(Set<Path> files) {
        var folders = new HashSet<Path>();
        for (var file : files) {
            var folder = FileTrees.keepsFolder(file) ? null : file.getParent();
            while (folder != null && folders.add(folder)) {
                folder = folder.getParent();
            }
        }
        return folders;
    }

    /** In a container, the home folder may be missing, or be the root of the file system. */
    static boolean isUsableHome(Path home) {
        return home.getNameCount() > 0 && Files.isDirectory(home);
    }

    /** A step has folders of its own in the place of the home folder and of /tmp. */
    static boolean canBeProject(Path home, Path folder) {
        return !home.startsWith(folder) && !folder.equals(UserShell.real(Path.of("/tmp")));
    }

    boolean contains(Path path) {
        return projects.keySet().stream().anyMatch(path::startsWith);
    }

    /** Where a path of the user is below a step's folder. */
    String place(Path path) {
        return projects.entrySet()
                .stream()
                .filter(project -> path.startsWith(project.getKey()))
                .findFirst()
                .map(project -> Path.of(project.getValue()).resolve(project.getKey().relativize(path)).toString())
                .orElseGet(() -> Layout.place(home, path));
    }

    boolean hasSources(Path path) {
        return sourceFolders.contains(path) || sources.contains(path);
    }

    /** The folders that have a source with such a name, the outer ones first. */
    List<Path> foldersWith(String name) {
        var pattern = Pattern.compile(name).asMatchPredicate();
        return sources.stream()
                .filter(file -> pattern.test(FileTrees.name(file)) && contains(file))
                .map(file -> file.resolveSibling(""))
                .distinct()
                .sorted(Comparator.comparingInt(Path::getNameCount))
                .toList();
    }

    /** A path that is left out, after the folders above it that have no sources, such as a build folder that ignores its own content. */
    List<Path> withSourcelessParents(Path path) {
        return Stream
                .iterate(path,
                        inner -> inner.equals(path) || !sourceFolders.contains(inner) && !projects.containsKey(inner),
                        inner -> inner.resolveSibling(""))
                .toList()
                .reversed();
    }
}
