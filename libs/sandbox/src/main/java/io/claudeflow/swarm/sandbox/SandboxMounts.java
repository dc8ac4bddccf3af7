package io.claudeflow.swarm.sandbox;

import io.claudeflow.swarm.workspace.environment.StepMount;
import io.claudeflow.swarm.workspace.environment.StepMount.Access;
import io.claudeflow.swarm.workspace.environment.StepView;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;

/** The mounts of bubblewrap for one command, the outer ones first. Call the methods only while the step has no process. Blocks. */
final class SandboxMounts {
    private final SandboxPlan plan;
    private final StepFolder folder;
    private final List<StepMount> mounts = new ArrayList<>();

    /** @param sockets the socket files of the machine that the command may connect to */
    SandboxMounts(SandboxPlan plan, StepView view, Volumes volumes, StepFolder folder, List<Path> sockets)
            throws IOException {
        this.plan = plan;
        this.folder = folder;
        var all = new ArrayList<>(List.of(new StepMount(Access.WRITE, folder.sandboxTemporary(), Path.of("/tmp"))));
        all.addAll(view.mounts());
        // Commands may install programs in their home folder, as in ~/.local/bin.
        plan.readable()
                .forEach(path -> all.add(new StepMount(view.mode() == StepView.Mode.OVERLAYS
                        && path.startsWith(view.home()) && Files.isDirectory(path) ? Access.OVERLAY : Access.READ, path,
                        path)));
        Stream.concat(plan.writable().stream(), pinned(view, folder).stream())
                .forEach(path -> all.add(new StepMount(Access.WRITE, path, path)));
        volumes.paths().forEach(path -> all.add(new StepMount(Access.WRITE, volumes.real(path.toString()), path)));
        sockets.forEach(socket -> all.add(new StepMount(Access.READ, socket, socket)));
        var shown = List.copyOf(all);
        for (var file : view.concealed()) {
            for (var mount : shown) {
                if (mount.access() != Access.WRITE && file.startsWith(mount.source())) {
                    all.add(new StepMount(Access.READ, emptyFile(),
                            mount.target().resolve(mount.source().relativize(file))));
                }
            }
        }
        all.sort(Comparator.comparingInt(mount -> mount.target().getNameCount()));
        for (var mount : all) {
            if (mounts.stream().noneMatch(outer -> shows(outer, mount))) {
                mounts.add(mount);
            }
        }
    }

    /**
     * The step's folders that the agent or a later sandbox uses, and all folders above them. Each becomes a mount point, which a command can
     * neither rename nor replace by a link to the user's files.
     */
    static List<Path> pinned(StepView view, StepFolder folder) {
        return Stream
                .concat(Stream.of(folder.work()),
                        view.mounts().stream().filter(mount -> mount.access() == Access.WRITE).map(StepMount::source))
                .flatMap(path -> Stream.iterate(path, inner -> !inner.equals(folder.root()),
                        inner -> inner.resolveSibling("")))
                .distinct()
                .toList();
    }

    private Path emptyFile() throws IOException {
        return Files.writeString(Files.createDirectories(StepMount.layers(folder.root())).resolve("empty"), "");
    }

    private static boolean shows(StepMount outer, StepMount inner) {
        return outer.equals(inner) || outer.access() == Access.OVERLAY && inner.access() != Access.WRITE
                && inner.target().startsWith(outer.target())
                && outer.source().resolve(outer.target().relativize(inner.target())).equals(inner.source());
    }

    List<StepMount> overlays() {
        return mounts.stream().filter(mount -> mount.access() == Access.OVERLAY).toList();
    }

    /** Bubblewrap creates its mount points, and would follow a link that an earlier command has left on the way to one. */
    void removeLinks() throws IOException {
        var targets = new ArrayList<>(mounts.stream().map(StepMount::target).toList());
        targets.add(folder.shortRoot());
        for (var target : targets) {
            var outer = mounts.reversed()
                    .stream()
                    .filter(mount -> target.startsWith(mount.target()) && !target.equals(mount.target()))
                    .findFirst()
                    .filter(mount -> mount.access() != Access.READ);
            if (outer.isPresent()) {
                removeLink(outer.get().writes(folder.root()), outer.get().target().relativize(target));
            }
        }
    }

    private static void removeLink(Path root, Path below) throws IOException {
        var path = root;
        for (var name : below) {
            path = path.resolve(name);
            if (Files.isSymbolicLink(path)) {
                Files.delete(path);
            } else if (Files.isDirectory(path, LinkOption.NOFOLLOW_LINKS)) {
                // A link must not be out of sight in a folder that only bubblewrap can enter.
                var _ = path.toFile().setExecutable(true) && path.toFile().setWritable(true);
            }
        }
    }

    /**
     * The command gets no capabilities, and sees only its own processes.
     *
     * @param network the options that close the network
     */
    List<String> options(Overlays way, List<String> network) throws IOException {
        var options = new ArrayList<>(
                List.of("--unshare-pid", "--unshare-ipc", "--cap-drop", "ALL", "--proc", "/proc", "--dev", "/dev"));
        plan.system().forEach(path -> options.addAll(List.of("--ro-bind", path.toString(), path.toString())));
        plan.hidden()
                .stream()
                .filter(path -> plan.system().stream().anyMatch(path::startsWith))
                .forEach(path -> options.addAll(List.of("--tmpfs", path.toString())));
        for (var mount : mounts) {
            options.addAll(switch (mount.access()) {
                case READ -> List.of("--ro-bind", mount.source().toString(), mount.target().toString());
                case WRITE -> List.of("--bind", mount.source().toString(), mount.target().toString());
                case OVERLAY -> way.options(mount, folder.root());
            });
        }
        if (!folder.shortRoot().equals(folder.root())) {
            options.addAll(List.of("--symlink", folder.root().toString(), folder.shortRoot().toString()));
        }
        options.addAll(network);
        options.addAll(List.of("--remount-ro", "/"));
        return options;
    }
}
