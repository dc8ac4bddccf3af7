package io.claudeflow.swarm.agent.knowledge;

import io.claudeflow.swarm.kit.error.ErrorCode;
import io.claudeflow.swarm.kit.error.SwarmException;
import io.claudeflow.swarm.kit.text.Sha256;
import io.claudeflow.swarm.mesh.agent.ExitMessage;
import io.vertx.core.Future;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** What one run of a script learns and recalls. Its lessons are held back until it has succeeded. */
public final class RunKnowledge {
    private static final int TEXT_BYTES = 4 << 10;
    private static final int MAX_LESSONS = 16;
    private static final int MAX_RECALLED_FINDINGS = 1_000;
    private static final int HASH_DIGITS = 16;
    /** A query is part of a URL, and the embedding model reads no more. */
    private static final int QUERY_BYTES = 1_200;

    private final FindingStore store;
    private final String task;
    private final int attempt;
    private final String script;
    private final @Nullable String failure;
    private final Set<String> recalled = new HashSet<>();
    private final Map<String, FindingStore.Draft> lessons = new LinkedHashMap<>();

    /** @param lastFailure the error of the previous attempt; null: none is known */
    public RunKnowledge(FindingStore store, String task, int attempt, String script, @Nullable String lastFailure) {
        this.store = store;
        this.task = task;
        this.attempt = attempt;
        this.script = script;
        // Every failure begins with its exit code, which would make all failures similar.
        failure = lastFailure == null || lastFailure.isBlank() ? null : ExitMessage.withoutCode(lastFailure);
    }

    /** Completes with the finding's id. */
    public Future<String> learn(String text, List<String> basedOn) {
        return store
                .add(new FindingStore.Draft(text, basedOn, task, attempt, null, null, recalled.contains(text.strip())));
    }

    /** Notes a lesson for {@link #succeeded}. Throws Invalid. */
    public void hold(String text, List<String> basedOn) {
        int bytes = text.strip().getBytes(StandardCharsets.UTF_8).length;
        if (bytes == 0 || bytes > TEXT_BYTES) {
            throw new SwarmException(ErrorCode.INVALID,
                    "text: has " + bytes + " bytes, allowed are 1 to " + TEXT_BYTES);
        }
        if (lessons.size() == MAX_LESSONS && !lessons.containsKey(text)) {
            throw new SwarmException(ErrorCode.INVALID, "a run may have " + MAX_LESSONS + " lessons");
        }
        lessons.put(text,
                new FindingStore.Draft(text, basedOn, task, attempt, scriptHash(), failure,
                        recalled.contains(text.strip())));
    }

    private String scriptHash() {
        return Sha256.hex(script).substring(0, HASH_DIGITS);
    }

    /** @param words blank: the lessons for the last failure or, without one, those of this script */
    public Future<FindingStore.Recalled> recall(String words, int limit) {
        var query = new HashMap<>(Map.of("limit", String.valueOf(limit)));
        if (!words.isBlank()) {
            query.put("near", head(words));
        } else if (failure != null) {
            query.putAll(Map.of("near", head(failure), "lessons", "true"));
        } else {
            query.put("script", scriptHash());
        }
        return store.find(query)
                .onSuccess(found -> found.findings()
                        .stream()
                        .limit(Math.max(0, MAX_RECALLED_FINDINGS - recalled.size()))
                        .forEach(finding -> recalled.add(finding.text())));
    }

    private static String head(String words) {
        var bytes = words.getBytes(StandardCharsets.UTF_8);
        return new String(bytes, 0, Math.min(bytes.length, QUERY_BYTES), StandardCharsets.UTF_8);
    }

    public Future<String> review(String id, String verb, String reason) {
        return store.review(id, verb, reason);
    }

    /** Stores the lessons. Never fails: a lesson that cannot be stored is dropped, with a warning. */
    public Future<?> succeeded(Consumer<String> warn) {
        return Future.join(lessons.values()
                .stream()
                .map(lesson -> store.add(lesson)
                        .onFailure(cause -> warn.accept("a lesson is dropped: " + cause.getMessage())))
                .toList()).otherwiseEmpty();
    }
}
