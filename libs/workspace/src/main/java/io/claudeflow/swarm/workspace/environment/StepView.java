package io.claudeflow.swarm.workspace.environment;

import io.claudeflow.swarm.workspace.environment.StepMount.Access;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/** The paths at which the commands of a step see its folders, and what its sandbox has to show for that. Touches no file. */
public final class StepView {
    private final Path step;
    private final Layout layout;
    private final Mode mode;
    private final List<StepMount> mounts = new ArrayList<>();
    private final List<Path> readable = new ArrayList<>();
    private final List<Path> concealed = new ArrayList<>();
    private final List<Path> projects;
    /** The user's folders of which the step has its own version at their own paths. */
    private final List<Path> replaced = new ArrayList<>();

    /** What the machine can give a step. */
    public enum Mode {
        /** The project is in the step's folder. That is so without a sandbox, and on macOS. */
        OTHER_PATH,
        /** The project is at its own path. */
        OWN_PATH,
        /** The home folder is at its own path too, and large folders need no copy. */
        OVERLAYS
    }

    /** For a step that borrows nothing. */
    public StepView(Path step) {
        this.step = step;
        layout = Layout.PLAIN;
        mode = Mode.OTHER_PATH;
        projects = List.of();
    }

    public StepView(Path step, Borrowed list, Layout layout, Mode mode) {
        this.step = step;
        this.layout = layout;
        this.mode = mode;
        projects = list.projects().keySet().stream().map(Path::of).toList();
        replaced.addAll(projects);
        Stream.ofNullable(layout.root()).map(Path::of).forEach(replaced::add);
        if (mode == Mode.OVERLAYS) {
            showAtOwnPath(Layout.HOME);
        }
        showAtOwnPath(layout.top());
    }

    public Mode mode() {
        return mode;
    }

    /** The step's home folder, as commands see it. */
    public Path home() {
        return paths(Layout.HOME).getFirst();
    }

    /** The working directory, as commands see it. */
    public Path work() {
        return paths(layout.work()).getFirst();
    }

    /** The user's folders whose sources the step has. A sandbox hides them, apart from what is borrowed. */
    public List<Path> projects() {
        return projects;
    }

    public List<StepMount> mounts() {
        return mounts;
    }

    /** What a sandbox has to show at its own path, besides the programs on the PATH. */
    public List<Path> readable() {
        return readable;
    }

    /** The files below those paths that have credentials. */
    public List<Path> concealed() {
        return concealed;
    }

    /** Whether commands find the step's version at that path, so that the user's must not be shown there. */
    public boolean replaces(Path path) {
        return mode != Mode.OTHER_PATH && replaced.stream().anyMatch(path::startsWith);
    }

    /** The user may have a link at that place, and borrowed programs then name its target. */
    void replace(Path source, String place) {
        showAtOwnPath(place);
        if (!replaces(source)) {
            show(place, source);
            replaced.add(source);
        }
    }

    private void showAtOwnPath(String place) {
        layout.ownPath(place).ifPresent(path -> show(place, path));
    }

    /** Does nothing at another path. */
    void show(String place, Path path) {
        if (mode != Mode.OTHER_PATH && !paths(place).contains(path)) {
            mounts.add(new StepMount(Access.WRITE, step.resolve(place), path));
        }
    }

    boolean isAtOwnPath(String place) {
        return layout.ownPath(place).filter(paths(place)::contains).isPresent();
    }

    /** The paths at which commands use a place. An input from outside the user's working directory has two. */
    List<Path> paths(String place) {
        var file = step.resolve(place);
        var paths = new ArrayList<Path>();
        mounts.stream()
                .filter(mount -> mount.access() == Access.WRITE && file.startsWith(mount.source()))
                .forEach(mount -> paths.add(mount.target().resolve(mount.source().relativize(file))));
        if (layout.ownPath(place).filter(paths::contains).isEmpty()) {
            paths.addFirst(file);
        }
        return paths.stream().distinct().toList();
    }
}
