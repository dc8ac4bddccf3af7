package io.claudeflow.swarm.memory.knowledge;

import io.claudeflow.swarm.kit.error.ErrorCode;
import io.claudeflow.swarm.kit.error.SwarmException;
import io.claudeflow.swarm.memory.entry.Filter;
import io.claudeflow.swarm.memory.entry.Listed;
import io.claudeflow.swarm.memory.entry.Value;
import io.claudeflow.swarm.memory.port.Embeddings;
import io.claudeflow.swarm.memory.store.Memory;
import io.claudeflow.swarm.memory.store.SemanticSearch;
import io.vertx.core.Future;
import java.time.InstantSource;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Finds findings by their meaning or, without an embedding model, by their words. Disputed ones come last, retracted ones not at all. */
public final class Recall {
    /** Below this score a finding has nothing to do with the query, by either method. benchmarks/lessons says how it was chosen. */
    private static final float MIN_SCORE = 0.3f;
    /** Beyond those that are asked for, because some may be disputed or retracted. */
    private static final int SPARE = 20;

    private final Memory memory;
    private final Findings findings;
    private final SemanticSearch byMeaning;
    private final SemanticSearch byWords;

    /** How findings were chosen. */
    public enum Method {
        MEANING,
        WORDS,
        NEWEST;

        public String word() {
            return name().toLowerCase(Locale.ROOT);
        }
    }

    /**
     * @param words   null: the newest findings
     * @param lessons whether only lessons are wanted
     * @param script  only the lessons of the script with this hash; null: of any
     */
    public record Query(@Nullable String words, boolean lessons, @Nullable String script, int limit) {}

    public record Found(Method method, List<Judged> findings) {}

    public Recall(Memory memory, Findings findings, FindingCodec codec, Embeddings model, InstantSource clock) {
        this.memory = memory;
        this.findings = findings;
        Function<Value, String> subject = value -> Optional.ofNullable(codec.read(value))
                .filter(finding -> !finding.retracted())
                .map(Finding::subject)
                .orElse("");
        byMeaning = new SemanticSearch(model, clock, subject);
        byWords = new SemanticSearch(new HashedWords(), clock, subject);
    }

    public Future<Found> find(Query query) {
        var filter = new Filter("", Optional.ofNullable(query.script()),
                query.lessons() ? Optional.of(Findings.LESSON) : Optional.empty(), Optional.empty());
        var words = query.words();
        if (words == null) {
            return Capacity.list(memory, filter)
                    .compose(all -> best(Method.NEWEST, query, all.stream()
                            .sorted(Comparator.comparing((Listed listed) -> listed.stored().entry().created())
                                    .reversed())
                            .limit(query.limit() + SPARE)
                            .map(listed -> findings.get(listed.id().key()))));
        }
        return search(byMeaning, Method.MEANING, query, words, filter)
                .recover(_ -> search(byWords, Method.WORDS, query, words, filter));
    }

    private Future<Found> search(SemanticSearch search, Method method, Query query, String words,
            Filter filter) {
        return search.find(memory, Findings.KEEPER, Findings.NAMESPACE, filter, words, query.limit() + SPARE)
                .compose(matches -> best(method, query, matches.stream()
                        .filter(match -> match.score() >= MIN_SCORE)
                        .map(match -> findings.get(match.entry().id().key())
                                .map(found -> found.scored(match.score())))));
    }

    /** One that has expired since it was listed is left out. */
    private static Future<Found> best(Method method, Query query, Stream<Future<Judged>> candidates) {
        var reads = candidates.toList();
        return Future.join(reads).otherwiseEmpty().map(_ -> {
            for (var read : reads) {
                if (read.cause() instanceof SwarmException e && !e.code().equals(ErrorCode.NOT_FOUND)) {
                    throw e;
                }
            }
            return new Found(method, reads.stream()
                    .filter(Future::succeeded)
                    .map(Future::result)
                    .filter(found -> found.status() != Finding.Status.RETRACTED)
                    .sorted(Comparator.comparing(found -> found.status() == Finding.Status.DISPUTED))
                    .limit(query.limit())
                    .toList());
        });
    }
}
