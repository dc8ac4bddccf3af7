package io.claudeflow.swarm.workspace.conflict;

import io.claudeflow.swarm.workspace.files.FileVersion;
import java.io.IOException;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A file that git could not merge, with the versions that git has tried to merge. A version is null if that commit lacks the file.
 *
 * @param undecided whether git could not write markers and has left one side's version, which the user has not touched
 */
public record Conflict(String path, @Nullable FileVersion base, @Nullable FileVersion ours,
        @Nullable FileVersion theirs, boolean undecided) {
    /** The conflict markers in a version of this file. Lines that only look like markers, because one side has them too, are left out. */
    public List<Marker> markers(@Nullable FileVersion file) throws IOException {
        return Marker.in(file, Stream.of(ours, theirs).flatMap(Stream::ofNullable).toList());
    }

    /** Says why git has written no markers. */
    String reason() {
        if (ours != null && theirs != null) {
            return "both sides have changed it, and git cannot merge it by lines, so it is the version of ours";
        }
        var has = ours == null ? "theirs" : "ours";
        var lacks = ours == null ? "ours" : "theirs";
        return base == null
                ? "only " + has + " has a file at this path, and " + lacks + " has renamed or replaced it differently"
                : has + " has changed or renamed it, and " + lacks + " has deleted it";
    }
}
