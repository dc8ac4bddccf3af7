package io.claudeflow.swarm.memory.store;

import io.claudeflow.swarm.kit.error.ErrorCode;
import io.claudeflow.swarm.kit.error.SwarmException;
import io.claudeflow.swarm.memory.entry.EntryId;
import io.claudeflow.swarm.memory.entry.Filter;
import io.claudeflow.swarm.memory.entry.Listed;
import io.claudeflow.swarm.memory.entry.Stored;
import io.claudeflow.swarm.memory.entry.Value;
import io.claudeflow.swarm.memory.port.Embeddings;
import io.claudeflow.swarm.mesh.token.Caller;
import io.vertx.core.CompositeFuture;
import io.vertx.core.Future;
import java.nio.ByteBuffer;
import java.nio.CharBuffer;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/**
 * Finds the entries that are closest in meaning to some words. Each search lists what its caller may read, so rights, deletions and expiry
 * need no index; only vectors and words are kept, for as long as entry and model stay the same. Encrypted values never leave the gateway and are
 * not searched. Used on one Vert.x context.
 */
public final class SemanticSearch {
    static final int MAX_ENTRIES = 10_000;
    private static final int PAGE = 1_000;
    private static final int AT_ONCE = 16;
    /** Of a value, in bytes: more than the model reads. */
    private static final int HEAD = 4_096;
    private static final Duration SEARCH_TIMEOUT = Duration.ofSeconds(20);
    private static final float[] NO_TEXT = {};

    private final Embeddings embeddings;
    private final InstantSource clock;
    private final Function<Value, String> textOf;
    /** The least recently used first. */
    private final LinkedHashMap<Key, Ranking.Features> known = new LinkedHashMap<>(16, 0.75f, true);
    private Future<Void> lastTurn = Future.succeededFuture();

    private record Key(String model, EntryId id, long version, Instant updated) {}

    /** @param score 1 for the same meaning, near 0 for nothing in common ({@link Ranking}) */
    public record Match(Listed entry, float score) {}

    public SemanticSearch(Embeddings embeddings, InstantSource clock) {
        this(embeddings, clock, SemanticSearch::head);
    }

    /** @param textOf what is compared of a value; empty: it is not searched */
    public SemanticSearch(Embeddings embeddings, InstantSource clock, Function<Value, String> textOf) {
        this.textOf = textOf;
        this.embeddings = embeddings;
        this.clock = clock;
    }

    /** The closest first. Fails with Unavailable if too many entries are new for one search; the next one goes on from there. */
    public Future<List<Match>> find(Memory memory, Caller caller, String namespace, Filter filter, String words,
            int most) {
        var deadline = clock.instant().plus(SEARCH_TIMEOUT);
        return embeddings.of(List.of(words)).compose(query -> {
            var ranking = new Ranking(new Ranking.Features(query.vectors().getFirst(), new Words(words)));
            var search = new Search(memory, caller, query.digest(), ranking, deadline);
            return search.list(namespace, filter, "")
                    .compose(_ -> search.embedInTurn())
                    .compose(_ -> search.best(words, most));
        });
    }

    private final class Search {
        private final Memory memory;
        private final Caller caller;
        /** The digest of the model that has embedded the query. */
        private final String model;
        private final Ranking ranking;
        private final Instant deadline;
        private final List<Listed> unknown = new ArrayList<>();
        private int listed;

        Search(Memory memory, Caller caller, String model, Ranking ranking, Instant deadline) {
            this.memory = memory;
            this.caller = caller;
            this.model = model;
            this.ranking = ranking;
            this.deadline = deadline;
        }

        Future<Void> list(String namespace, Filter filter, String after) {
            return memory.list(caller, namespace, filter, after, PAGE).compose(page -> {
                listed += page.entries().size();
                if (listed > MAX_ENTRIES
                        || page.next() != null && clock.instant().isAfter(deadline.plus(SEARCH_TIMEOUT))) {
                    throw new SwarmException(ErrorCode.INVALID,
                            "near: searches at most " + MAX_ENTRIES + " entries; choose fewer with a prefix");
                }
                page.entries()
                        .stream()
                        .filter(entry -> !entry.stored().entry().labels().encryption())
                        .filter(entry -> !matchKnown(entry))
                        .forEach(unknown::add);
                return page.next() == null ? Future.succeededFuture() : list(namespace, filter, page.next());
            });
        }

        private boolean matchKnown(Listed entry) {
            var features = known.get(key(entry));
            if (features != null) {
                match(entry, features);
            }
            return features != null;
        }

        /** After earlier searches, which often embed the same entries. */
        Future<Void> embedInTurn() {
            if (unknown.isEmpty()) {
                return Future.succeededFuture();
            }
            lastTurn = lastTurn.transform(_ -> {
                unknown.removeIf(this::matchKnown);
                return embed(0);
            });
            return lastTurn;
        }

        private Future<Void> embed(int from) {
            if (from >= unknown.size()) {
                return Future.succeededFuture();
            }
            if (clock.instant().isAfter(deadline)) {
                return unavailable(unknown.size() - from + " of " + listed + " entries are still to be read");
            }
            var some = unknown.subList(from, Math.min(from + AT_ONCE, unknown.size()));
            return read(some).compose(found -> {
                var texts = texts(found);
                return embeddings.of(texts).compose(embedded -> {
                    if (!embedded.digest().equals(model)) {
                        return unavailable("the embedding model has just changed");
                    }
                    for (int at = 0; at < some.size(); at++) {
                        var vector = texts.get(at).isBlank() ? NO_TEXT : embedded.vectors().get(at);
                        var features = new Ranking.Features(vector, new Words(texts.get(at)));
                        var id = some.get(at).id();
                        found.get(at).ifPresent(stored -> remember(new Listed(id, stored), features));
                        match(some.get(at), features);
                    }
                    return embed(from + AT_ONCE);
                });
            });
        }

        /** If close calls cannot be reranked, they keep their order. */
        Future<List<Match>> best(String words, int most) {
            var ranked = ranking.ranked();
            var close = Ranking.closeCalls(ranked).stream().map(Ranking.Scored::entry).toList();
            Future<List<Float>> similarities = close.size() < 2
                    ? Future.succeededFuture(List.of())
                    : read(close).compose(found -> embeddings.rerank(words, texts(found)).otherwise(List.of()));
            return similarities.map(exact -> Ranking.reranked(ranked, exact, most));
        }

        private Future<List<Optional<Stored>>> read(List<Listed> entries) {
            return Future.all(entries.stream().map(entry -> memory.find(caller, entry.id())).toList())
                    .map(CompositeFuture::list);
        }

        private void remember(Listed entry, Ranking.Features features) {
            known.put(key(entry), features);
            if (known.size() > 2 * MAX_ENTRIES) {
                known.pollFirstEntry();
            }
        }

        private void match(Listed entry, Ranking.Features features) {
            if (features.vector().length > 0) {
                ranking.add(entry, features);
            }
        }

        private Key key(Listed entry) {
            return new Key(model, entry.id(), entry.stored().version(), entry.stored().entry().updated());
        }
    }

    private static Future<Void> unavailable(String why) {
        return Future.failedFuture(new SwarmException(ErrorCode.UNAVAILABLE, "near: " + why + "; ask again"));
    }

    private List<String> texts(List<Optional<Stored>> found) {
        return found.stream().map(stored -> stored.map(this::text).orElse("")).toList();
    }

    private String text(Stored stored) {
        var value = stored.entry().value();
        return stored.entry().labels().encryption() || value.encoding() != null ? "" : textOf.apply(value);
    }

    /** The beginning of a value; empty unless it is UTF-8. */
    private static String head(Value value) {
        var text = CharBuffer.allocate(HEAD);
        return StandardCharsets.UTF_8.newDecoder()
                .decode(ByteBuffer.wrap(value.bytes(), 0, Math.min(HEAD, value.size())), text, false)
                .isError() ? "" : text.flip().toString();
    }
}
