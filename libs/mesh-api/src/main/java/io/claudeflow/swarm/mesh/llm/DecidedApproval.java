package io.claudeflow.swarm.mesh.llm;

import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;

/**
 * Who has approved or rejected a call of a tool, and when.
 *
 * @param calls more than 1 if it also stands for earlier calls of that tool about which the person has decided alike
 */
public record DecidedApproval(String id, String tool, boolean approved, String by, Instant at, int calls) {
    /** This keeps the status of a task with thousands of approvals small. */
    private static final int MAX_ENTRIES = 200;

    /** A copy of the list that ends with this one. If the list is full, its first two entries with the same tool, decision and person become one. */
    public List<DecidedApproval> addedTo(List<DecidedApproval> earlier) {
        var all = new ArrayList<>(earlier);
        all.add(this);
        var firstOfKind = new HashMap<List<?>, Integer>();
        for (int index = 0; all.size() > MAX_ENTRIES && index < all.size(); index++) {
            var one = all.get(index);
            var first = firstOfKind.putIfAbsent(List.of(one.tool, one.approved, one.by), index);
            if (first != null) {
                all.set(index, new DecidedApproval(one.id, one.tool, one.approved, one.by, one.at,
                        one.calls + all.get(first).calls));
                all.remove(first.intValue());
                break;
            }
        }
        return List.copyOf(all);
    }
}
