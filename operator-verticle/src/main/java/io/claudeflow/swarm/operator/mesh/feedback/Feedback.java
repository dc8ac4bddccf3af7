package io.claudeflow.swarm.operator.mesh.feedback;

import io.claudeflow.swarm.forges.Forge;
import io.claudeflow.swarm.forges.Reviews;
import java.nio.ByteBuffer;
import java.nio.CharBuffer;
import java.nio.charset.CodingErrorAction;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * What a model learns about a pull request: its description, its diff, what the maintainers have written, and the checks that have failed. The texts become
 * parameters of a task, which a prompt marks as data. Without the logs, they have about as many bytes as an issue may have. One thread; the methods block.
 */
public final class Feedback {
    /** The parameter with the description, the comments and the failed checks. */
    public static final String TEXT = "pull_request_feedback";
    /** The parameter with the changes that the pull request has so far. */
    public static final String DIFF = "pull_request_diff";
    /** The parameter with the ends of the logs of failed jobs. It is absent if no log was read. */
    public static final String LOGS = "pull_request_logs";
    /** The parameter of a follow-up whose conversation has other logs than its own. Further follow-ups copy it. */
    static final String EARLIER_LOGS = "pull_request_earlier_logs";

    private static final int MAX_DESCRIPTION_BYTES = 12 << 10;
    private static final int MAX_COMMENTS_BYTES = 48 << 10;
    private static final int MAX_COMMENT_BYTES = 16 << 10;
    private static final int MAX_QUOTE_BYTES = 8 << 10;
    private static final int MAX_CHECKS_BYTES = 4 << 10;
    private static final int MAX_DIFF_BYTES = 32 << 10;
    private static final String CUT = "\n[The rest is left out, because it is too long.]";

    /** The swarm's part of a description, also if someone has removed the mark at its end. */
    private static final Pattern OWN_PART = Pattern
            .compile("(?s)<!-- swarm: begin -->.*?(?:<!-- swarm: end [^>]*-->\\s*|\\z)");
    /** The marks and the folded output of checks in that part. They would take the room of what people have written. */
    private static final Pattern EVIDENCE = Pattern.compile(
            "(?s)<!-- swarm: [^>]*-->\\s*|<details><summary>[^\n]*\\s+```text\\R.*?\\R```\\s+</details>\\s*");

    private final Reviews reviews;
    private final Maintainers maintainers;
    private final Reviews.Pull pull;
    private final Set<FeedbackWarning> warnings = EnumSet.noneOf(FeedbackWarning.class);
    private final List<RemarkText> comments;
    private final String failedChecks;
    private final FailedLogs logs;

    /** The parameters for a task, and what was left out of them. */
    public record Data(Map<String, String> parameters, Set<FeedbackWarning> warnings) {}

    /**
     * Reads the comments and the checks.
     *
     * @param pull with the commit on which the work begins as its tip
     * @param withLogs whether the logs of failed jobs may go to the model
     */
    public Feedback(Reviews reviews, Maintainers maintainers, Reviews.Pull pull, boolean withLogs) {
        this.reviews = reviews;
        this.maintainers = maintainers;
        this.pull = pull;
        var general = reviews.comments(pull.number()).stream().filter(comment -> !comment.bot()).toList();
        var remarks = reviews.unresolved(pull.number()).stream().filter(remark -> !remark.bot()).toList();
        var counting = remarks.stream().filter(remark -> maintainers.include(remark.user())).toList();
        var excerpts = reviews.excerpts(pull, counting.stream().flatMap(remark -> remark.spans().stream()).toList());
        comments = Stream.concat(
                general.stream()
                        .filter(maintainers::wrote)
                        .map(comment -> new RemarkText("A comment by " + comment.user() + ":\n" + comment.text(), "")),
                RemarkText.of(counting, excerpts).stream()).toList();
        var authors = Stream.concat(general.stream().filter(comment -> !comment.own()).map(Forge.Comment::user),
                remarks.stream().map(Reviews.Remark::user));
        if (!authors.allMatch(maintainers::include) && maintainers.warning().isPresent()) {
            warnings.add(FeedbackWarning.AUTHOR_UNKNOWN);
        }
        var checks = reviews.failedChecks(pull);
        if (!checks.warnings().isEmpty()) {
            warnings.add(FeedbackWarning.CHECKS_UNREADABLE);
        }
        logs = FailedLogs.read(reviews, checks.failed(), withLogs);
        warnings.addAll(logs.warnings());
        failedChecks = checks.failed()
                .stream()
                .map(check -> Stream.of(check.name(), check.description(), check.url())
                        .filter(part -> !part.isBlank())
                        .map(part -> part.replaceAll("\\R", " "))
                        .collect(Collectors.joining(" | ", "- ", "")))
                .collect(Collectors.joining("\n"));
    }

    /** Like {@link #data}, but without parameters if no maintainer has written anything, and no check has failed. */
    Data dataIfAny(Instant askedAt) {
        return comments.isEmpty() && failedChecks.isEmpty() ? new Data(Map.of(), Set.copyOf(warnings)) : data(askedAt);
    }

    /**
     * Reads the rest.
     *
     * @param askedAt when a person has asked for the work. That approves only the description that the pull request had then
     */
    public Data data(Instant askedAt) {
        var sections = new ArrayList<String>();
        sections.add("# Pull request " + pull.number() + ", from the branch " + pull.branch() + " into " + pull.base());
        sections.add("## Unresolved reviews and comments of maintainers\n\n" + fittingComments());
        sections.add(failedChecks.isEmpty()
                ? "## Failed checks of CI\n\nNone is known."
                : "## Failed checks of CI, "
                        + (logs.text().isEmpty()
                                ? "whose logs are not available"
                                : "whose available logs are in " + LOGS)
                        + "\n\n"
                        + cut(failedChecks, MAX_CHECKS_BYTES, FeedbackWarning.CHECKS_CUT));
        sections.add("## Title and description\n\n" + description(askedAt));
        if (reviews.conflict(pull.number()) == Reviews.Conflict.YES) {
            warnings.add(FeedbackWarning.CONFLICT);
        }
        var diff = reviews.diff(pull.number(), MAX_DIFF_BYTES);
        if (!diff.complete()) {
            warnings.add(FeedbackWarning.DIFF_CUT);
        }
        // The variable of a script cannot have a character with the code 0.
        var parameters = new HashMap<>(Map.of(TEXT, String.join("\n\n", sections).replace("\0", ""), DIFF,
                diff.text().replace("\0", "") + (diff.complete() ? "" : CUT)));
        if (!logs.text().isEmpty()) {
            parameters.put(LOGS, logs.text());
        }
        return new Data(Map.copyOf(parameters), Set.copyOf(warnings));
    }

    private String description(Instant askedAt) {
        if (!pull.own() && !maintainers.include(pull.author())) {
            warnings.add(FeedbackWarning.DESCRIPTION_OF_OUTSIDER);
            return "They are left out, because their author is no maintainer.";
        }
        if (reviews.isEditedSince(pull.number(), askedAt)) {
            warnings.add(FeedbackWarning.DESCRIPTION_EDITED);
            return "They are left out, because they may have been edited after this work was asked for.";
        }
        var description = OWN_PART.matcher(pull.description())
                .replaceAll(own -> Matcher.quoteReplacement(EVIDENCE.matcher(own.group()).replaceAll("")));
        return cut((pull.title() + "\n\n" + description).strip(), MAX_DESCRIPTION_BYTES,
                FeedbackWarning.DESCRIPTION_CUT);
    }

    /** Leaves out the first ones, because comments on files and newer comments come last. The lines that they are about get the room that is left. */
    private String fittingComments() {
        var kept = new ArrayList<String>();
        int room = MAX_COMMENTS_BYTES;
        for (var comment : comments.reversed()) {
            var text = cut(comment.text().strip(), MAX_COMMENT_BYTES, FeedbackWarning.COMMENTS_CUT);
            int bytes = (text + "\n\n").getBytes(StandardCharsets.UTF_8).length;
            if (bytes > room) {
                break;
            }
            room -= bytes;
            kept.add(text);
        }
        for (int at = 0; at < kept.size(); at++) {
            var quote = cut(comments.reversed().get(at).quote(), MAX_QUOTE_BYTES, FeedbackWarning.COMMENTS_CUT);
            int bytes = quote.isEmpty() ? 0 : (quote + "\n").getBytes(StandardCharsets.UTF_8).length;
            if (bytes > room) {
                warnings.add(FeedbackWarning.COMMENTS_CUT);
            } else if (bytes > 0) {
                room -= bytes;
                kept.set(at, kept.get(at) + "\n" + quote);
            }
        }
        if (kept.size() < comments.size()) {
            warnings.add(FeedbackWarning.COMMENTS_CUT);
            kept.add("[Comments that are left out for lack of room: " + (comments.size() - kept.size()) + "]");
        }
        return kept.isEmpty() ? "There are none." : String.join("\n\n", kept.reversed());
    }

    /** Keeps the whole characters that fit into that many bytes. */
    private String cut(String text, int maxBytes, FeedbackWarning warning) {
        var characters = CharBuffer.wrap(text);
        var encoder = StandardCharsets.UTF_8.newEncoder().onMalformedInput(CodingErrorAction.REPLACE);
        if (!encoder.encode(characters, ByteBuffer.allocate(maxBytes), true).isOverflow()) {
            return text;
        }
        warnings.add(warning);
        return text.substring(0, characters.position()) + CUT;
    }
}
