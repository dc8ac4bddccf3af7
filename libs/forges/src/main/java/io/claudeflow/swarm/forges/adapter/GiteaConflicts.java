package io.claudeflow.swarm.forges.adapter;

import static io.claudeflow.swarm.forges.adapter.RestForge.text;

import com.fasterxml.jackson.databind.JsonNode;
import io.claudeflow.swarm.forges.Reviews.Conflict;
import java.util.Arrays;
import java.util.Optional;
import java.util.stream.Stream;
import org.eclipse.jgit.diff.RawText;
import org.eclipse.jgit.diff.RawTextComparator;
import org.eclipse.jgit.merge.MergeAlgorithm;

/**
 * Finds out whether a pull request on Gitea conflicts with its base. The server calls it not mergeable also while it checks that, and as long as it is a
 * draft. So the files that have changed on both sides are merged here.
 *
 * @param pull in the server's JSON
 */
record GiteaConflicts(RestApi repository, JsonNode pull) {
    private static final int MAX_FILES = 200;
    private static final int MAX_FILE_BYTES = 2 << 20;

    Conflict find() {
        if (text(pull, "/merge_base").equals(text(pull, "/base/sha")) || pull.path("mergeable").asBoolean()) {
            return Conflict.NO;
        }
        var files = repository.list("/pulls/" + pull.path("number").asLong() + "/files?limit=50&page=1");
        var result = files.size() > MAX_FILES ? Conflict.NOT_YET_KNOWN : Conflict.NO;
        for (var file : files.subList(0, Math.min(files.size(), MAX_FILES))) {
            var conflict = merge(file);
            if (conflict == Conflict.YES) {
                return conflict;
            }
            result = conflict == Conflict.NO ? result : conflict;
        }
        return result;
    }

    private Conflict merge(JsonNode file) {
        var path = text(file, "/filename");
        var oldPath = text(file, "/previous_filename").isEmpty() ? path : text(file, "/previous_filename");
        var common = read(oldPath, "/merge_base");
        var base = read(oldPath, "/base/sha");
        if (isSame(common, base)) {
            return Conflict.NO;
        }
        var branch = read(path, "/head/sha");
        if (isSame(base, branch) || isSame(common, branch)) {
            return Conflict.NO;
        }
        // A file that the base no longer has may have been renamed there, which git would follow.
        if (base.isEmpty() || Stream.of(common, base, branch)
                .flatMap(Optional::stream)
                .anyMatch(content -> !content.isComplete())) {
            return Conflict.NOT_YET_KNOWN;
        }
        if (branch.isEmpty() || RawText.isBinary(branch.get().bytes())) {
            return Conflict.YES;
        }
        return new MergeAlgorithm().merge(RawTextComparator.DEFAULT, lines(common), lines(base), lines(branch))
                .containsConflicts() ? Conflict.YES : Conflict.NO;
    }

    private Optional<FirstBytes> read(String path, String commitField) {
        return repository.download(
                "/raw/" + RestReviews.encodePath(path) + "?ref=" + RestApi.encode(text(pull, commitField)),
                MAX_FILE_BYTES);
    }

    private static boolean isSame(Optional<FirstBytes> one, Optional<FirstBytes> other) {
        return one.isEmpty() || other.isEmpty()
                ? one.isEmpty() && other.isEmpty()
                : one.get().isComplete() && other.get().isComplete()
                        && Arrays.equals(one.get().bytes(), other.get().bytes());
    }

    private static RawText lines(Optional<FirstBytes> content) {
        return content.map(present -> new RawText(present.bytes())).orElse(RawText.EMPTY_TEXT);
    }
}
