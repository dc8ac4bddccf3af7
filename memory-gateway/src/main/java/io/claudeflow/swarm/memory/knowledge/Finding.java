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
 * @param failure   of a lesson: the error that it has overcome; null: none is known, or it is no lesson
 * @param script    of a lesson: the hash of the script that has learned it; null: it is no lesson
 * @param author    an account, as the owners of entries
 * @param task      null: a person wrote it outside of a task
 * @param basedOn   the ids of the findings from which it follows
 * @param reviews   the last one of each reviewer, the oldest first
 * @param decision  the id of an open vote on it
 */
public record Finding(String text, @Nullable String failure, @Nullable String script, String author,
        @Nullable String task, @Nullable Integer attempt, List<String> basedOn, List<Review> reviews,
        @Nullable String decision) {
    /** The reviewer of a vote's outcome. */
    static final String VOTE = "vote";

    /** The reason of a confirmation that nobody has asked for: its author has reported the same text. */
    static final String FOUND_THE_SAME = "found the same";
    private static final int MAX_REVIEWS = 256;

    public Finding {
        basedOn = List.copyOf(basedOn);
        reviews = List.copyOf(reviews);
    }

    /** A claim has no review. The others are also the verdicts of reviews. */
    public enum Status {
        CLAIM, CONFIRMED, DISPUTED, RETRACTED;

        public String word() {
            return name().toLowerCase(Locale.ROOT);
        }
    }

    /** @param by an account, or {@value #VOTE} */
    public record Review(String by, Status verdict, String reason, Instant at) {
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

    /** What a search compares. */
    String subject() {
        return failure == null ? text : failure;
    }

    /** Whether it is confirmed, but only by reports of the same text. */
    boolean confirmedAutomatically() {
        return reviews.stream()
                .filter(review -> review.verdict() == Status.CONFIRMED)
                .map(Review::reason)
                .distinct()
                .toList()
                .equals(List.of(FOUND_THE_SAME));
    }

    boolean retracted() {
        return reviews.stream().anyMatch(review -> review.verdict() == Status.RETRACTED);
    }

    /** The review that decides its status: a retraction, else the last word of a person or a vote, else a dispute, else a confirmation. */
    Optional<Review> deciding() {
        return reviews.reversed()
                .stream()
                .min(Comparator.comparing((Review review) -> review.verdict() != Status.RETRACTED)
                        .thenComparing(Review::ofAgent)
                        .thenComparing(review -> review.ofAgent() && review.verdict() != Status.DISPUTED));
    }

    /** Throws Invalid or Exhausted. */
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
