package io.claudeflow.swarm.sandbox;

import io.claudeflow.swarm.sandbox.MountPlan.Mount;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Isolation by unshare, mount and pivot_root of util-linux: a small bash program creates the root and then replaces itself with the
 * command, so that there is no additional process. Uses pivot_root rather than chroot, because user namespaces cannot be created under a
 * chroot.
 *
 * @param programs the paths of the programs, by name
 * @param root     an empty folder on which each run mounts its root, in its own namespace
 * @param user     how the agent's user gets permission to mount
 */
record Unshare(Volumes volumes, Map<String, Path> programs, Path root, User user) implements Isolation {
    static final List<String> PROGRAMS = List.of("bash", "unshare", "mount", "umount", "pivot_root", "mkdir", "ln");

    /** How the agent's user gets permission to create a mount namespace. */
    sealed interface User {
        /** Root needs no user namespace. */
        record Root() implements User {}

        /** The user becomes root in a user namespace, and gets its own UID back in a second one within it. */
        record Kept(long uid, long gid) implements User {}

        /** The script runs as root of a user namespace, because util-linux before 2.36 cannot map the UID back. */
        record BecomesRoot() implements User {}
    }

    @Override
    public List<String> wrap(List<String> command, Path work, Path folder) throws IOException {
        var table = folder.resolve("mounts");
        var program = folder.resolve("mount.sh");
        var mounts = MountPlan.of(volumes, new HostFiles()).mounts();
        Files.writeString(table, table(mounts));
        Files.writeString(program, program(mounts, table, work));
        var all = new ArrayList<>(List.of(program("unshare")));
        all.addAll(user instanceof User.Root ? List.of("--mount") : List.of("--map-root-user", "--mount"));
        all.addAll(List.of(program("bash"), "-p", program.toString()));
        all.addAll(command);
        return all;
    }

    private String program(String name) {
        return String.valueOf(programs.get(name));
    }

    private String program(List<Mount> mounts, Path table, Path work) {
        var lines = new ArrayList<String>();
        lines.add("set -e");
        // Unbindable, because the mount point is below one of the folders that are bound into it.
        lines.add(quoted(Stream.of(program("mount"), "-n", "--make-unbindable", "-t", "tmpfs", "-o",
                "mode=755,size=1m", "swarm", root.toString())));
        var folders = mounts.stream().flatMap(mount -> switch (mount) {
            case Mount.Folder(var path) -> Stream.of(in(path));
            case Mount.Bind(_, var path, var folder) when folder && !already(path, mounts) -> Stream.of(in(path));
            case Mount.Bind _,Mount.Link _ -> Stream.<String>empty();
        });
        lines.add(quoted(Stream.concat(Stream.of(program("mkdir"), "-p"), folders)));
        for (var mount : mounts) {
            if (mount instanceof Mount.Link(var path, var target)) {
                lines.add(quoted(Stream.of(program("ln"), "-s", target.toString(), in(path))));
            } else if (mount instanceof Mount.Bind(_, var path, var folder) && !folder) {
                lines.add(": > " + quote(in(path)));
            }
        }
        lines.add(quoted(Stream.of(program("mount"), "-n", "-a", "-T", table.toString())));
        lines.add("cd " + quote(root.toString()));
        lines.add(quoted(Stream.of(program("pivot_root"), ".", ".")));
        lines.add(quoted(Stream.of(program("umount"), "-n", "-l", ".")));
        lines.add("cd " + quote(work.toString()));
        lines.add(user instanceof User.Kept(var uid, var gid)
                ? "exec " + quoted(Stream.of(program("unshare"), "--map-user=" + uid, "--map-group=" + gid, "--"))
                        + " \"$@\""
                : "exec \"$@\"");
        return String.join("\n", lines) + "\n";
    }

    /** The mount point already exists, because it is part of another bind mount. */
    private static boolean already(Path path, List<Mount> mounts) {
        return mounts.stream()
                .anyMatch(mount -> mount instanceof Mount.Bind(_, var other, _) && !other.equals(path)
                        && path.startsWith(other));
    }

    /** The mounts as an fstab, so that a single process mounts all of them. */
    private String table(List<Mount> mounts) {
        return mounts.stream()
                .flatMap(mount -> mount instanceof Mount.Bind(var from, var path, _)
                        ? Stream.of(escaped(from.toString()) + " " + escaped(in(path)) + " none rbind 0 0\n")
                        : Stream.empty())
                .collect(Collectors.joining());
    }

    private String in(Path path) {
        return root + path.toString();
    }

    /** Escapes a path as in fstab(5) and proc(5). */
    private static String escaped(String text) {
        return text.replace("\\", "\\134")
                .replace(" ", "\\040")
                .replace("\t", "\\011")
                .replace("\n", "\\012")
                .replace("#", "\\043");
    }

    private static String quoted(Stream<String> words) {
        return words.map(Unshare::quote).collect(Collectors.joining(" "));
    }

    private static String quote(String word) {
        return "'" + word.replace("'", "'\\''") + "'";
    }
}
