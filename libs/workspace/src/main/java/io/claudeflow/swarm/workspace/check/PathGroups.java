package io.claudeflow.swarm.workspace.check;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.NavigableMap;
import java.util.PriorityQueue;
import java.util.TreeMap;

/** Joins the counts of too many files into groups with a common prefix. No group's prefix matches a file of another group. */
final class PathGroups {
    private PathGroups() {}

    /** @param paths sorted, and not empty */
    private record Group(List<String> paths, int count) {
        /** The length of the common prefix, which never ends within a character. */
        int prefix() {
            var first = paths.getFirst();
            int length = Arrays.mismatch(first.toCharArray(), paths.getLast().toCharArray());
            return length > 0 && Character.isHighSurrogate(first.charAt(length - 1)) ? length - 1 : length;
        }

        String pattern() {
            return paths.size() == 1 ? paths.getFirst() : paths.getFirst().substring(0, prefix()) + "*";
        }
    }

    /** Begins with one group, and splits the group with the most findings as long as there is room. */
    static NavigableMap<String, Integer> of(NavigableMap<String, Integer> counts, int most) {
        if (counts.size() <= most) {
            return new TreeMap<>(counts);
        }
        var groups = new TreeMap<String, Integer>();
        var open = new PriorityQueue<>(Comparator.comparingInt(Group::count).reversed());
        open.add(group(List.copyOf(counts.keySet()), counts));
        while (!open.isEmpty()) {
            var group = open.remove();
            var parts = group.paths().size() == 1 ? List.<Group>of() : split(group, counts);
            if (parts.isEmpty() || groups.size() + open.size() + parts.size() > most) {
                groups.put(group.pattern(), group.count());
            } else {
                open.addAll(parts);
            }
        }
        return groups;
    }

    /** Returns a group for each character that follows the common prefix. */
    private static List<Group> split(Group group, NavigableMap<String, Integer> counts) {
        int prefix = group.prefix();
        var paths = group.paths();
        var parts = new ArrayList<Group>();
        int from = 0;
        for (int to = 1; to <= paths.size(); to++) {
            if (to == paths.size() || characterAt(paths.get(to), prefix) != characterAt(paths.get(from), prefix)) {
                parts.add(group(paths.subList(from, to), counts));
                from = to;
            }
        }
        return parts;
    }

    private static int characterAt(String path, int index) {
        return index < path.length() ? path.codePointAt(index) : -1;
    }

    private static Group group(List<String> paths, NavigableMap<String, Integer> counts) {
        return new Group(paths, paths.stream().mapToInt(path -> counts.getOrDefault(path, 0)).sum());
    }
}
