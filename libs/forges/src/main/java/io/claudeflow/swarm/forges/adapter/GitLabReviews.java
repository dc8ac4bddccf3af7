package io.claudeflow.swarm.forges.adapter;

import static io.claudeflow.swarm.forges.adapter.RestForge.text;
import static io.claudeflow.swarm.forges.adapter.RestForge.time;

import com.fasterxml.jackson.databind.JsonNode;
import io.claudeflow.swarm.forges.Forge;
import io.claudeflow.swarm.forges.JobLog;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;

/** The merge requests of a project on GitLab. */
final class GitLabReviews extends RestReviews<GitLabForge> {
    /** The state of a reviewer has no id and no time of its own, but these notes of the server record each change. They are in English for every user. */
    private static final Map<String, Verdict> VERDICTS = Map.of("approved this merge request", Verdict.APPROVE,
            "requested changes", Verdict.REQUEST_CHANGES);
    private static final Pattern LINE_CODE = Pattern.compile("\\w+_(\\d{1,9})_(\\d{1,9})");

    GitLabReviews(GitLabForge forge) {
        super(forge);
    }

    @Override
    Pull pull(JsonNode json) {
        return pull(json, text(json, "/author/username"), forge.isOwn(json.path("author")),
                text(json, "/source_branch"));
    }

    /** The newer field {@code detailed_merge_status} names only the first obstacle, which for a draft is that it is one. */
    @Override
    public Conflict conflict(long number) {
        var json = forge.repository.get(forge.pullPath(number));
        if (json.path("has_conflicts").asBoolean()) {
            return Conflict.YES;
        }
        return text(json, "/merge_status").equals("can_be_merged") ? Conflict.NO : Conflict.NOT_YET_KNOWN;
    }

    @Override
    public boolean isProtected(String branch) {
        return forge.rulesOf(branch).isProtected();
    }

    @Override
    Optional<Event> labelEvent(long number, String label) {
        return forge.lastLabeling(forge.pullPath(number), label).map(set -> labelEvent(set, "user"));
    }

    @Override
    List<Review> reviews(long number) {
        var notes = forge.notes(forge.pullPath(number))
                .filter(note -> note.path("system").asBoolean() && VERDICTS.containsKey(text(note, "/body")))
                .toList();
        var waiting = notes.isEmpty() ? List.<String>of() : reviewersWithoutVerdict(number);
        return notes.stream()
                .map(note -> new Review(note.path("id").asLong(), forge.author(note.path("author")),
                        waiting.contains(text(note, "/author/id"))
                                ? Verdict.WITHDRAWN
                                : VERDICTS.getOrDefault(text(note, "/body"), Verdict.COMMENT),
                        "", time(note, "/created_at")))
                .toList();
    }

    /** Their ids. Removing a request for changes leaves no note, and only resets the state of its reviewer. */
    private List<String> reviewersWithoutVerdict(long number) {
        return forge.repository.list(forge.pullPath(number) + "/reviewers?per_page=100")
                .stream()
                .filter(reviewer -> text(reviewer, "/state").equals("unreviewed"))
                .map(reviewer -> text(reviewer, "/user/id"))
                .toList();
    }

    @Override
    List<Remark> threads(long number) {
        return forge.repository.list(forge.pullPath(number) + "/discussions?per_page=100")
                .stream()
                .flatMap(thread -> thread.path("notes").valueStream())
                .filter(note -> GitLabForge.isPublicComment(note) && note.hasNonNull("position")
                        && !note.path("resolved").asBoolean())
                .map(note -> {
                    var author = forge.author(note.path("author"));
                    return new Remark(author.name(), author.bot(), text(note, "/position/new_path"),
                            spans(note.path("position")), text(note, "/body"));
                })
                .toList();
    }

    /** After a push, GitLab moves the position to the new commit, but may leave its range as it was. So the range is moved until it ends at the position. */
    private static List<Span> spans(JsonNode position) {
        var own = row(position, 0, 0);
        var start = own;
        var end = own;
        var range = position.path("line_range");
        if (range.hasNonNull("start") && range.hasNonNull("end")) {
            start = row(range.path("start"), 0, 0);
            end = row(range.path("end"), 0, 0);
            if (own.inBranch() ? own.newLine() != start.newLine() : own.oldLine() != start.oldLine()) {
                int oldShift = own.inBase() ? own.oldLine() - end.oldLine() : 0;
                int newShift = own.inBranch() ? own.newLine() - end.newLine() : 0;
                start = row(range.path("start"), oldShift, newShift);
                end = row(range.path("end"), oldShift, newShift);
            }
        }
        var spans = new ArrayList<Span>();
        if (!start.inBranch() || !end.inBranch()) {
            start.spanTo(end, true, text(position, "/old_path"), text(position, "/base_sha"), List.of())
                    .ifPresent(spans::add);
        }
        if (start.inBranch() || end.inBranch()) {
            start.spanTo(end, false, text(position, "/new_path"), text(position, "/head_sha"), List.of())
                    .ifPresent(spans::add);
        }
        return List.copyOf(spans);
    }

    /** The code of a line ends with its numbers on both sides. A comment on a file or an image has no numbers. */
    private static DiffRow row(JsonNode line, int oldShift, int newShift) {
        var code = LINE_CODE.matcher(text(line, "/line_code"));
        boolean hasCode = code.matches();
        boolean hasNumber = line.hasNonNull("old_line") || line.hasNonNull("new_line");
        return new DiffRow(line.path("old_line").asInt(hasCode ? Integer.parseInt(code.group(1)) : 0) + oldShift,
                line.path("new_line").asInt(hasCode ? Integer.parseInt(code.group(2)) : 0) + newShift,
                hasNumber ? line.hasNonNull("old_line") : !text(line, "/type").equals("new"),
                hasNumber ? line.hasNonNull("new_line") : !text(line, "/type").equals("old"), null);
    }

    @Override
    MovedLines.Content file(String commit, String path) {
        return rawFile(forge.repository, "/repository/files/" + RestApi.encode(path) + "/raw?ref=" + commit);
    }

    /** Any comment can be resolved here. The token's own ones stay, because they record what has been done. */
    @Override
    public List<Forge.Comment> comments(long number) {
        return forge.notes(forge.pullPath(number))
                .filter(note -> GitLabForge.isPublicComment(note) && !note.hasNonNull("position"))
                .filter(note -> !note.path("resolved").asBoolean() || forge.isOwn(note.path("author")))
                .map(note -> forge.comment(note, "author"))
                .toList();
    }

    @Override
    public void comment(long number, String text) {
        var _ = forge.repository.write("POST", forge.pullPath(number) + "/notes", Map.of("body", text));
    }

    @Override
    public void editComment(long number, long comment, String text) {
        var _ = forge.repository.write("PUT", forge.pullPath(number) + "/notes/" + comment, Map.of("body", text));
    }

    @Override
    public Checks failedChecks(Pull pull) {
        return new GitLabChecks(forge.repository, pull).failed();
    }

    @Override
    public JobLog log(long job, int maxBytes, Duration timeout) {
        return new LogDownload(forge.repository, "/jobs/" + job + "/trace").read(maxBytes, timeout);
    }

    @Override
    public Diff diff(long number, int maxBytes) {
        return join(forge.repository, forge.pullPath(number) + "/diffs?per_page=20", maxBytes,
                file -> new FileDiff(text(file, "/old_path"), text(file, "/new_path"),
                        file.path("new_file").asBoolean(), file.path("deleted_file").asBoolean(),
                        text(file, "/diff"), file.path("too_large").asBoolean() || file.path("collapsed").asBoolean()));
    }

    @Override
    public boolean isEditedSince(long number, Instant since) {
        return forge.isEdited(forge.pullPath(number), since);
    }

    @Override
    public void removeLabel(long number, String label) {
        var present = RestForge.labelNames(forge.repository.get(forge.pullPath(number)).path("labels"))
                .stream()
                .filter(label::equalsIgnoreCase)
                .toList();
        if (!present.isEmpty()) {
            var _ = forge.repository.write("PUT", forge.pullPath(number),
                    Map.of("remove_labels", String.join(",", present)));
        }
    }
}
