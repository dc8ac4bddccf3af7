package io.claudeflow.swarm.sandbox;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;

/**
 * The mounts of a new root that shows the machine's own files and, over them, volumes at paths that need not exist on the machine: an empty
 * file system into which the entries of {@code /} are bound, then the volumes. When a volume's path is deeper and its parent folder has no
 * such entry, that folder is recreated in the same way; files that a script adds directly to such a folder, or to {@code /}, are lost when
 * it ends. Pure.
 */
record MountPlan(List<Mount> mounts) {
    private static final Path ROOT = Path.of("/");

    /** One mount; a folder comes before its content. */
    sealed interface Mount {
        /** Creates an empty folder. */
        record Folder(Path path) implements Mount {}

        record Link(Path path, Path target) implements Mount {}

        /** Binds {@code from}, with all mounts below it, to a path that may have to be created first. */
        record Bind(Path from, Path path, boolean folder) implements Mount {}
    }

    /** Port: the machine's file system. */
    interface Machine {
        List<Path> list(Path folder);

        boolean isFolder(Path path);

        Optional<Path> link(Path path);

        /** The path with symbolic links resolved, as far as it exists. */
        Path real(Path path);
    }

    static MountPlan of(Volumes volumes, Machine machine) {
        var targets = new TreeMap<Path, Path>();
        for (var path : volumes.paths()) {
            // A volume below another volume is already visible through that one.
            if (volumes.paths().stream().noneMatch(other -> !other.equals(path) && path.startsWith(other))) {
                targets.put(machine.real(path), volumes.real(path.toString()));
            }
        }
        var mounts = new ArrayList<Mount>();
        mirror(ROOT, targets, machine, mounts);
        targets.forEach((path, from) -> mounts.add(new Mount.Bind(from, path, true)));
        return new MountPlan(List.copyOf(mounts));
    }

    private static void mirror(Path folder, TreeMap<Path, Path> targets, Machine machine, List<Mount> mounts) {
        for (var entry : machine.list(folder)) {
            var link = machine.link(entry);
            boolean made = targets.keySet()
                    .stream()
                    .anyMatch(path -> path.startsWith(entry) && !machine.isFolder(path));
            boolean volume = targets.containsKey(entry);
            if (!volume && link.isPresent()) {
                mounts.add(new Mount.Link(entry, link.get()));
            } else if (!volume && made) {
                mounts.add(new Mount.Folder(entry));
                mirror(entry, targets, machine, mounts);
            } else if (!volume) {
                mounts.add(new Mount.Bind(entry, entry, machine.isFolder(entry)));
            }
        }
    }
}
