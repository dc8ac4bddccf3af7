package io.claudeflow.swarm.agent.workspace;

import io.claudeflow.swarm.workspace.files.Changes;
import io.claudeflow.swarm.workspace.files.LineMerge;
import java.io.IOException;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.SequencedMap;

/**
 * The changes of a divided failure's parts, merged by lines. After a conflict, a file stays as the earlier parts have left it. The other files of the later
 * part are kept, so that one shared file does not undo all its work.
 *
 * @param conflicts by the path of a part, the files in which its changes are left out
 */
public record MergedParts(Changes changes, SequencedMap<String, List<String>> conflicts) {
    /** @param parts their changes, by the paths of their steps */
    public static MergedParts of(SequencedMap<String, Changes> parts) throws IOException {
        var merged = new Changes();
        var conflicts = new LinkedHashMap<String, List<String>>();
        for (var part : parts.entrySet()) {
            var next = LineMerge.of(merged, part.getValue());
            merged = next.merged();
            if (!next.conflicts().isEmpty()) {
                conflicts.put(part.getKey(), next.conflicts());
            }
        }
        return new MergedParts(merged, conflicts);
    }
}
