package io.claudeflow.swarm.forges.adapter;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import io.claudeflow.swarm.forges.Branches.Merge;
import java.io.IOException;
import java.util.HashMap;
import java.util.Map;
import java.util.stream.Stream;
import org.eclipse.jgit.diff.RawText;
import org.eclipse.jgit.diff.RawTextComparator;
import org.eclipse.jgit.lib.Constants;
import org.eclipse.jgit.lib.FileMode;
import org.eclipse.jgit.lib.ObjectId;
import org.eclipse.jgit.merge.MergeAlgorithm;
import org.eclipse.jgit.treewalk.CanonicalTreeParser;

/** Finds out what merging a branch would do to its base. It fetches only the files that both have changed in different ways. */
record TrialMerge(FetchedObjects fetched, GitAttributes.Server server) {
    private static final Entry ABSENT = new Entry(FileMode.TYPE_MISSING, ObjectId.zeroId());

    private record Entry(int mode, ObjectId id) {
        boolean is(int type) {
            return (mode & FileMode.TYPE_MASK) == type;
        }
    }

    /** The arguments are commits whose trees have been fetched. */
    Merge of(ObjectId ancestor, ObjectId branch, ObjectId base) throws IOException {
        return merge(root(ancestor), root(branch), root(base));
    }

    private Entry root(ObjectId commit) throws IOException {
        return new Entry(FileMode.TYPE_TREE, fetched.commit(commit).getTree().copy());
    }

    private Merge merge(Entry ancestor, Entry branch, Entry base) throws IOException {
        if (branch.equals(ancestor) || branch.equals(base)) {
            return Merge.CHANGES_NOTHING;
        }
        if (base.equals(ancestor)) {
            return Merge.CHANGES_FILES;
        }
        if (Stream.of(ancestor, branch, base).allMatch(entry -> entry.is(FileMode.TYPE_TREE) || entry.equals(ABSENT))) {
            return mergeFolders(entries(ancestor), entries(branch), entries(base));
        }
        return Stream.of(ancestor, branch, base).allMatch(entry -> entry.is(FileMode.TYPE_FILE))
                ? mergeFiles(ancestor, branch, base)
                : Merge.CONFLICTS;
    }

    private Merge mergeFolders(Map<String, Entry> ancestor, Map<String, Entry> branch, Map<String, Entry> base)
            throws IOException {
        var result = Merge.CHANGES_NOTHING;
        for (var name : Stream.concat(ancestor.keySet().stream(), branch.keySet().stream()).distinct().toList()) {
            var one = merge(ancestor.getOrDefault(name, ABSENT), branch.getOrDefault(name, ABSENT),
                    base.getOrDefault(name, ABSENT));
            if (one == Merge.CONFLICTS) {
                return one;
            }
            result = one == Merge.CHANGES_FILES ? one : result;
        }
        return result;
    }

    private Merge mergeFiles(Entry ancestor, Entry branch, Entry base) throws IOException {
        var present = new RawText(server.content(base.id()));
        var merged = new MergeAlgorithm().merge(RawTextComparator.DEFAULT, new RawText(server.content(ancestor.id())),
                present, new RawText(server.content(branch.id())));
        if (merged.containsConflicts()) {
            return Merge.CONFLICTS;
        }
        var text = new StringBuilder();
        merged.forEach(chunk -> text.append(merged.getSequences()
                .get(chunk.getSequenceIndex())
                .getString(chunk.getBegin(), chunk.getEnd(), false)));
        return present.getString(0, present.size(), false).contentEquals(text)
                && (branch.mode() == ancestor.mode() || branch.mode() == base.mode())
                        ? Merge.CHANGES_NOTHING
                        : Merge.CHANGES_FILES;
    }

    private Map<String, Entry> entries(Entry folder) throws IOException {
        var entries = new HashMap<String, Entry>();
        var parser = new CanonicalTreeParser();
        parser.reset(folder.equals(ABSENT) ? new byte[0] : fetched.content(folder.id(), Constants.OBJ_TREE));
        for (; !parser.eof(); parser.next(1)) {
            var name = new byte[parser.getNameLength()];
            parser.getName(name, 0);
            entries.put(new String(name, ISO_8859_1), new Entry(parser.getEntryRawMode(), parser.getEntryObjectId()));
        }
        return entries;
    }
}
