package io.claudeflow.swarm.mesh.agent;

import java.util.List;

/**
 * What the output of a failed check says about the files of the inputs. A finding is a line of the output that names such a file.
 *
 * @param count the number of findings
 * @param files the number of files that have a finding
 * @param groups sorted by path, and every file with a finding is in exactly one group. Only a baseline has groups
 * @param messages each different message with its count and one example, the most frequent first. Only a baseline has messages
 */
public record Findings(int count, int files, List<Group> groups, String messages) {
    public static final int MAX_GROUPS = 200;
    public static final int MAX_MESSAGES_BYTES = 8 << 10;
    /** About what a group takes in the heap besides its characters. */
    private static final int GROUP_BYTES = 80;

    public Findings {
        groups = List.copyOf(groups);
    }

    /** @param pattern the path of a file, or a common prefix of paths that is followed by {@code *} */
    public record Group(String pattern, int count) {}

    /** About how many bytes the findings take. */
    public long size() {
        return messages.length() + groups.stream().mapToLong(group -> GROUP_BYTES + group.pattern().length()).sum();
    }
}
