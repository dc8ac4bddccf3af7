package io.claudeflow.swarm.workspace.files;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.util.NavigableMap;
import java.util.Optional;
import org.eclipse.jgit.diff.RawText;
import org.eclipse.jgit.diff.RawTextComparator;
import org.eclipse.jgit.merge.MergeAlgorithm;
import org.jspecify.annotations.Nullable;

/** The three-way merge of one file. As in git, changes of the same or of adjacent lines are a conflict, unless they are equal. */
final class FileMerge {
    private FileMerge() {}

    /**
     * Returns nothing for a conflict. Links, and files that a patch treats as binary, are not merged by lines.
     *
     * @param base the version with which both sides began; null if there is none
     */
    static Optional<FileVersion> of(@Nullable FileVersion base, FileVersion ours, FileVersion theirs)
            throws IOException {
        if (FileVersion.same(ours, theirs) || FileVersion.same(base, theirs)) {
            return Optional.of(ours);
        }
        if (FileVersion.same(base, ours)) {
            return Optional.of(theirs);
        }
        if (base == null || isLink(base) || isLink(ours) || isLink(theirs)) {
            return Optional.empty();
        }
        var mode = ours.mode() == base.mode() ? theirs.mode() : ours.mode();
        return content(base, ours, theirs).map(file -> new FileVersion(mode, file.size(), file.content()));
    }

    /** Finds a file that keeps the path from being a file: a file below the path, or a file in the place of one of the path's folders. */
    static Optional<String> obstacle(NavigableMap<String, ?> files, String path) {
        for (int slash = path.indexOf('/'); slash >= 0; slash = path.indexOf('/', slash + 1)) {
            if (files.containsKey(path.substring(0, slash))) {
                return Optional.of(path.substring(0, slash));
            }
        }
        return Optional.ofNullable(files.ceilingKey(path + "/")).filter(below -> below.startsWith(path + "/"));
    }

    private static boolean isLink(FileVersion file) {
        return file.mode() == FileVersion.Mode.LINK;
    }

    private static Optional<FileVersion> content(FileVersion base, FileVersion ours, FileVersion theirs)
            throws IOException {
        var baseId = base.id();
        var ourId = ours.id();
        var theirId = theirs.id();
        if (theirId.equals(baseId) || theirId.equals(ourId)) {
            return Optional.of(ours);
        }
        if (ourId.equals(baseId)) {
            return Optional.of(theirs);
        }
        if (PatchWriter.isBinary(base) || PatchWriter.isBinary(ours) || PatchWriter.isBinary(theirs)) {
            return Optional.empty();
        }
        return Lines.merge(new RawText(base.bytes()), new RawText(ours.bytes()), new RawText(theirs.bytes()));
    }

    /** It is a class of its own so that JGit is loaded only for such a merge. {@link PatchWriter} gives the reason. */
    private static final class Lines {
        static Optional<FileVersion> merge(RawText base, RawText ours, RawText theirs) throws IOException {
            var result = new MergeAlgorithm().merge(RawTextComparator.DEFAULT, base, ours, theirs);
            if (result.containsConflicts()) {
                return Optional.empty();
            }
            var merged = new ByteArrayOutputStream();
            boolean lineIsOpen = false;
            for (var chunk : result) {
                var text = result.getSequences().get(chunk.getSequenceIndex());
                for (int line = chunk.getBegin(); line < chunk.getEnd(); line++) {
                    if (lineIsOpen) {
                        // One side ends without a newline where the other side goes on, so two lines would become one.
                        return Optional.empty();
                    }
                    text.writeLine(merged, line);
                    lineIsOpen = line == text.size() - 1 && text.isMissingNewlineAtEnd();
                    if (!lineIsOpen) {
                        merged.write('\n');
                    }
                }
            }
            return Optional.of(FileVersion.of(merged.toByteArray()));
        }
    }
}
