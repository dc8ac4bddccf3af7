package io.claudeflow.swarm.memory.knowledge;

import io.claudeflow.swarm.kit.error.ErrorCode;
import io.claudeflow.swarm.kit.error.SwarmException;
import io.claudeflow.swarm.kit.text.Sha256;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Something that an agent or a person has found out. This record is the value of an entry, in JSON.
 *
 * @param failure   the error that a lesson has overcome; null if none is known, or if the finding is not a lesson
 * @param script    the hash of the script that has learned a lesson; null if the finding is not a lesson
 * @param author    the author's account, in the same form as the owner of an entry
 * @param task      the task that reported the finding; null if a person wrote it outside of a task
 * @param basedOn   the ids of the findings from which it follows
 * @param reviews   the latest review of each reviewer, the oldest first
 * @param decision  the id of an open vote on it
 */
public record Finding(String text, @Nullable String failure, @Nullable String script, String author,
        @Nullable String task, @Nullable Integer attempt, List<String> basedOn, List<Review> reviews,
        @Nullable String decision) {
    /** The reviewer name under which the outcome of a vote is recorded. */
    static final String VOTE = "vote";

    private static final int MAX_REVIEWS = 256;

    public Finding {
        basedOn = List.copyOf(basedOn);
        reviews = List.copyOf(reviews);
    }

    /** A finding without a review is a claim. The other statuses also serve as the verdicts of reviews. */
    public enum Status {
        CLAIM,
        CONFIRMED,
        DISPUTED,
        RETRACTED;

        public String word() {
            return name().toLowerCase(Locale.ROOT);
        }
    }

    /**
     * @param by an account, or {@value #VOTE}
     * @param automatic whether it was added because the reviewer has reported the same text; null: release 0.5.0 or earlier has stored it
     */
    public record Review(String by, Status verdict, String reason, Instant at, @Nullable Boolean automatic) {
        boolean repeatsFinding() {
            return automatic == null ? reason.equals("found the same") : automatic;
        }

        boolean ofAgent() {
            return by.startsWith("agent/");
        }
    }

    /** The id of a new finding. The same text about the same failure of the same script is one finding, so a repeated attempt adds nothing. */
    public String id() {
        return script == null ? idWithoutScript() : Sha256.hex(idWithoutScript() + script).substring(0, 16);
    }

    /** Earlier releases have stored lessons under this id too. */
    String idWithoutScript() {
        return Sha256.hex(text + "\0" + Objects.requireNonNullElse(failure, "")).substring(0, 16);
    }

    public boolean lesson() {
        return script != null;
    }

    /** The text that a search compares with its query. */
    String subject() {
        return failure == null ? text : failure;
    }

    /** Whether it is confirmed, but only by reports of the same text. */
    boolean confirmedAutomatically() {
        return reviews.stream()
                .filter(review -> review.verdict() == Status.CONFIRMED)
                .map(Review::repeatsFinding)
                .distinct()
                .toList()
                .equals(List.of(true));
    }

    boolean retracted() {
        return reviews.stream().anyMatch(review -> review.verdict() == Status.RETRACTED);
    }

    /** The review that decides the status. In order of precedence: a retraction, the latest review by a person or a vote, a dispute, a confirmation. */
    Optional<Review> deciding() {
        return reviews.reversed()
                .stream()
                .min(Comparator.comparing((Review review) -> review.verdict() != Status.RETRACTED)
                        .thenComparing(Review::ofAgent)
                        .thenComparing(review -> review.ofAgent() && review.verdict() != Status.DISPUTED));
    }

    /** Adds a review, which replaces the reviewer's earlier one. Throws Invalid if the finding is retracted, or Exhausted if it has too many reviews. */
    Finding with(Review review) {
        if (retracted() && review.verdict() != Status.RETRACTED) {
            throw new SwarmException(ErrorCode.INVALID, "the finding is retracted, and takes no more reviews");
        }
        var others = reviews.stream().filter(earlier -> !earlier.by().equals(review.by())).toList();
        if (others.size() >= MAX_REVIEWS && review.ofAgent() && review.verdict() != Status.RETRACTED) {
            throw new SwarmException(ErrorCode.EXHAUSTED,
                    "the finding has " + MAX_REVIEWS + " reviews, and takes no more from agents");
        }
        return new Finding(text, failure, script, author, task, attempt, basedOn,
                Stream.concat(others.stream(), Stream.of(review)).toList(), decision);
    }

    Finding voted(@Nullable String id) {
        return new Finding(text, failure, script, author, task, attempt, basedOn, reviews, id);
    }
}
