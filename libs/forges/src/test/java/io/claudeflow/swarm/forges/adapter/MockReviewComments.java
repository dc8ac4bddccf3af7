package io.claudeflow.swarm.forges.adapter;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * The places of comments as GitHub and GitLab describe them. A positive line is on the right side of the diff, and a negative one on the left. The diff is
 * that of the reviewed commit, with one hunk.
 */
record MockReviewComments(MockRepository repository, MockRepository.Discussion thread) {
    /** A row of the diff with the counters of both sides. */
    private record Row(String text, int oldLine, int newLine) {
        boolean is(int line) {
            return line > 0 ? newLine == line && !text.startsWith("-") : oldLine == -line && !text.startsWith("+");
        }
    }

    private List<String> hunk(int context) {
        return Programs
                .text(repository.folder, "git", "diff", "-U" + context, thread.base(), thread.commit(), "--", "file")
                .lines()
                .dropWhile(line -> !line.startsWith("@@"))
                .toList();
    }

    private List<Row> rows(int context) {
        var hunk = hunk(context);
        int oldLine = Integer.parseInt(hunk.getFirst().replaceFirst("@@ -(\\d+).*", "$1"));
        int newLine = Integer.parseInt(hunk.getFirst().replaceFirst("[^+]*\\+(\\d+).*", "$1"));
        var rows = new ArrayList<Row>();
        for (var text : hunk.subList(1, hunk.size())) {
            rows.add(new Row(text, text.startsWith("+") ? oldLine : oldLine++,
                    text.startsWith("-") ? newLine : newLine++));
        }
        return rows;
    }

    /** The hunk ends with the last line of the comment, and is empty for a line outside of the diff. */
    Map<String, Object> onGitHub() {
        var rows = rows(3);
        long before = rows.stream().takeWhile(row -> !row.is(thread.line())).count();
        var json = new HashMap<String, Object>(Map.of("path", "file", "subject_type", "line", "original_commit_id",
                thread.commit(), "original_line", Math.abs(thread.line()), "side", side(thread.line()), "diff_hunk",
                before == rows.size() ? "" : String.join("\n", hunk(3).subList(0, (int) before + 2))));
        if (thread.first() != thread.line()) {
            json.putAll(Map.of("original_start_line", Math.abs(thread.first()), "start_side", side(thread.first())));
        }
        return json;
    }

    private static String side(int line) {
        return line > 0 ? "RIGHT" : "LEFT";
    }

    /** That of a comment which no push has moved. */
    Map<String, Object> onGitLab() {
        var json = endpoint(thread.line());
        json.keySet().retainAll(Set.of("old_line", "new_line"));
        json.putAll(Map.of("position_type", "text", "old_path", "file", "new_path", "file", "base_sha", thread.base(),
                "head_sha", thread.commit(), "line_range",
                Map.of("start", endpoint(thread.first()), "end", endpoint(thread.line()))));
        return json;
    }

    private Map<String, Object> endpoint(int line) {
        var row = rows(1_000).stream().filter(one -> one.is(line)).findFirst().orElseThrow();
        var json = new HashMap<String, Object>(Map.of("line_code", "abc_" + row.oldLine() + "_" + row.newLine()));
        if (!row.text().startsWith("+")) {
            json.put("old_line", row.oldLine());
        }
        if (!row.text().startsWith("-")) {
            json.put("new_line", row.newLine());
        }
        if (!row.text().startsWith(" ")) {
            json.put("type", row.text().startsWith("+") ? "new" : "old");
        }
        return json;
    }
}
