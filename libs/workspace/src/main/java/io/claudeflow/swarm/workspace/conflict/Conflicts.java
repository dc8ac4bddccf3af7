package io.claudeflow.swarm.workspace.conflict;

import io.claudeflow.swarm.kit.bus.Json;
import io.claudeflow.swarm.kit.text.JsonText;
import io.claudeflow.swarm.workspace.files.Changes;
import io.claudeflow.swarm.workspace.files.FileVersion;
import io.claudeflow.swarm.workspace.files.Folder;
import io.claudeflow.swarm.workspace.files.Renames;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The conflicts among the inputs of a task. In an upload, which is a stored format, the folder {@code .swarm-merge} has their list in
 * {@code conflicts.json}, and their versions below {@code base/}, {@code ours/} and {@code theirs/}. No working directory gets these files, because a
 * check would find them.
 *
 * <p>A conflict without markers is resolved by changing or deleting its file. A patch cannot show that a file is meant to stay as it is, so the working
 * directory has a <i>reminder</i> for each such conflict, which the model deletes to say so.
 *
 * @param operation the command of git that has stopped, such as {@code rebase}
 */
public record Conflicts(String operation, List<Conflict> files) {
    public static final Conflicts NONE = new Conflicts("", List.of());

    private static final String FOLDER = ".swarm-merge/";
    private static final String LIST = FOLDER + "conflicts.json";
    private static final String REMINDER_SUFFIX = ".undecided";
    /** The folder of the versions, below a step's $TMPDIR. */
    private static final String FOR_MODEL = "merge/";
    private static final int MAX_NAMED = 50;

    private record Listed(String operation, List<String> withMarkers, List<String> undecided) {}

    /** The files to add to the upload. */
    public NavigableMap<String, FileVersion> archive() {
        var archive = versions(FOLDER);
        if (!files.isEmpty()) {
            archive.put(LIST, text(Json.write(new Listed(operation, paths(false), paths(true)))));
        }
        return archive;
    }

    /** Reads what {@link #archive} has added to these inputs. */
    public static Conflicts in(Map<String, FileVersion> inputs) throws IOException {
        var list = inputs.get(LIST);
        if (list == null) {
            return NONE;
        }
        var listed = Json.MAPPER.readValue(list.bytes(), Listed.class);
        var undecided = Set.copyOf(listed.undecided());
        return new Conflicts(listed.operation(), Stream.concat(listed.withMarkers().stream(), undecided.stream())
                .sorted()
                .map(path -> new Conflict(path, inputs.get(FOLDER + "base/" + path),
                        inputs.get(FOLDER + "ours/" + path), inputs.get(FOLDER + "theirs/" + path),
                        undecided.contains(path)))
                .toList());
    }

    /** The files of a working directory: the inputs without the archive, and with the reminders. */
    public NavigableMap<String, FileVersion> workingFiles(NavigableMap<String, FileVersion> inputs) {
        if (files.isEmpty()) {
            return inputs;
        }
        var working = new TreeMap<>(inputs);
        working.keySet().removeAll(archive().keySet());
        files.stream()
                .filter(Conflict::undecided)
                .forEach(file -> working.put(reminder(file.path()), text(file.path() + " has a conflict: "
                        + file.reason() + ".\nDeleting this reminder says that the conflict is decided.\n")));
        return working;
    }

    /** Whether a patch has decided a conflict without markers in that file. */
    private static boolean isDecided(String path, Changes patch) {
        return patch.before().containsKey(path) || patch.before().containsKey(reminder(path));
    }

    private static String reminder(String path) {
        return Changes.REMINDERS + path + REMINDER_SUFFIX;
    }

    /**
     * A line in the form {@code path:line: message} for each marker and each undecided conflict that a patch leaves.
     *
     * @param inputs the files with which the patch began
     */
    public List<String> leftBy(Changes patch, Map<String, FileVersion> inputs) throws IOException {
        if (files.isEmpty()) {
            return List.of();
        }
        var left = new ArrayList<String>();
        var lastMarkers = new HashSet<String>();
        var otherFiles = new TreeMap<>(patch.after());
        for (var file : files) {
            var path = file.path();
            var original = file.markers(inputs.get(path));
            original.stream().filter(marker -> marker.sign() == '>').map(Marker::text).forEach(lastMarkers::add);
            var markers = patch.before().containsKey(path) ? file.markers(otherFiles.remove(path)) : original;
            markers.forEach(marker -> left.add(finding(path, marker)));
            if (file.undecided() && !isDecided(path, patch)) {
                left.add(path + ":1: this conflict is undecided: " + file.reason()
                        + "; change or delete the file, or delete its reminder in " + Changes.REMINDERS);
            }
        }
        // A patch may move a conflict to another file. The last marker names a side of this merge, so no sample of a conflict has that marker.
        for (var file : otherFiles.entrySet()) {
            var before = inputs.get(file.getKey());
            var markers = Marker.in(file.getValue(), before == null ? List.of() : List.of(before));
            if (markers.stream().map(Marker::text).anyMatch(lastMarkers::contains)) {
                markers.forEach(marker -> left.add(finding(file.getKey(), marker)));
            }
        }
        return left;
    }

    private static String finding(String path, Marker marker) {
        return path + ":" + marker.line() + ": a conflict marker is left";
    }

    /** What a patch does beyond taking what one side or the other has. Only this part can weaken a check or drop code. */
    public Changes ownWork(Changes patch) throws IOException {
        var own = patch.withoutReminders();
        for (var file : files) {
            var before = patch.before().get(file.path());
            var after = patch.after().get(file.path());
            if (before == null) {
                continue;
            }
            if (after != null && !file.markers(before).isEmpty()) {
                // Even one side's whole file may lack what git has merged from the other side without a conflict.
                own.put(file.path(), Resolution.closest(file, before, after), after);
            } else if (FileVersion.same(after, file.ours()) || FileVersion.same(after, file.theirs())) {
                own.put(file.path(), after, after);
            }
        }
        return own;
    }

    /** Names a file that both sides have, and that a patch deletes instead of resolving it. The text continues the words "the patch". */
    public Optional<String> droppedFile(Changes patch) throws IOException {
        var deleted = files.stream()
                .filter(file -> file.ours() != null && file.theirs() != null)
                .map(Conflict::path)
                .filter(path -> patch.before().containsKey(path) && !patch.after().containsKey(path))
                .collect(Collectors.toCollection(TreeSet::new));
        if (!deleted.isEmpty()) {
            Renames.of(patch).values().forEach(source -> deleted.remove(source.path()));
        }
        return deleted.stream().findFirst().map(path -> "deletes " + path + ", which both sides of the merge have");
    }

    /** Writes the list and the versions for a model. */
    public void writeTo(Folder temporary) throws IOException {
        var all = versions(FOR_MODEL);
        if (!files.isEmpty()) {
            all.put(FOR_MODEL + "files.txt",
                    text(files.stream().map(file -> file.path() + "\n").collect(Collectors.joining())));
        }
        for (var file : all.entrySet()) {
            var _ = temporary.write(file.getKey(), file.getValue());
        }
    }

    /** What a model has to know. Empty without conflicts. */
    public List<String> notesForModel() {
        var notes = new ArrayList<String>();
        if (!files.isEmpty()) {
            notes.add("A git " + operation
                    + " has stopped in the user's files. The check fails while a conflict is left,"
                    + " even if the check's command passes. Keep the intent of both sides. $TMPDIR/" + FOR_MODEL
                    + "files.txt lists all files with conflicts, and base/, ours/ and theirs/ beside that list have their versions under the same paths. "
                    + (operation.equals("rebase")
                            ? "Ours is the new base of the branch, and theirs is the user's commit that is being replayed."
                            : "Ours is the user's branch, and theirs is the change that is being applied to it.")
                    + " Only edit the files: git in your copy does not know of the " + operation
                    + ", and the user will continue it.");
        }
        if (!paths(false).isEmpty()) {
            notes.add("These files have conflict markers: " + some(paths(false)));
        }
        if (!paths(true).isEmpty()) {
            notes.add("These files have conflicts without markers: " + some(paths(true))
                    + " Each has a reminder with the reason, " + reminder("PATH")
                    + ". Change or delete the file. If the file is right as it is, delete its reminder instead.");
        }
        return notes;
    }

    private static String some(List<String> paths) {
        return JsonText.array(paths.stream().limit(MAX_NAMED).toList())
                + (paths.size() > MAX_NAMED ? " and " + (paths.size() - MAX_NAMED) + " more." : ".");
    }

    private List<String> paths(boolean undecided) {
        return files.stream().filter(file -> file.undecided() == undecided).map(Conflict::path).toList();
    }

    private NavigableMap<String, FileVersion> versions(String folder) {
        var versions = new TreeMap<String, FileVersion>();
        for (var file : files) {
            versions.compute(folder + "base/" + file.path(), (_, _) -> file.base());
            versions.compute(folder + "ours/" + file.path(), (_, _) -> file.ours());
            versions.compute(folder + "theirs/" + file.path(), (_, _) -> file.theirs());
        }
        return versions;
    }

    private static FileVersion text(String text) {
        return FileVersion.of(text.getBytes(StandardCharsets.UTF_8));
    }
}
