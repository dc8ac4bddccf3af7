package io.claudeflow.swarm.hivemind.adapter.http;

import io.claudeflow.swarm.hivemind.events.EventLog;
import io.claudeflow.swarm.hivemind.events.EventType;
import io.claudeflow.swarm.hivemind.ledger.task.TaskLimits;
import io.claudeflow.swarm.hivemind.port.TaskRequests;
import io.claudeflow.swarm.hivemind.port.TaskRequests.Query;
import io.claudeflow.swarm.kit.http.QueryParameters;
import io.claudeflow.swarm.mesh.hivemind.SubtaskState;
import io.claudeflow.swarm.mesh.hivemind.TaskPhase;
import io.claudeflow.swarm.voting.Decision;
import io.vertx.core.MultiMap;
import java.time.Duration;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Reads the query parameters of requests about tasks and decisions; each method throws UnreadableRequestException. */
final class Queries {
    static final Duration MAX_WAIT = Duration.ofSeconds(60);
    private static final Duration MAX_AGE = Duration.ofDays(36_500);
    private static final int MAX_PAGE = 500;
    private static final int PAGE = 100;

    private Queries() {}

    /** How long to wait for a task to end. */
    static Duration wait(MultiMap said) {
        var parameters = new QueryParameters(said, Set.of("wait"));
        var wait = wait(parameters);
        parameters.finish();
        return wait;
    }

    private static Duration wait(QueryParameters parameters) {
        return Objects.requireNonNullElse(parameters.duration("wait", MAX_WAIT), Duration.ZERO);
    }

    private static int limit(QueryParameters parameters) {
        return Objects.requireNonNullElse(parameters.number("limit", 1, MAX_PAGE), PAGE);
    }

    /**
     * How long to wait for a decision.
     *
     * @param index from an earlier response: wait for the next change after it; 0: wait until the decision is closed
     */
    record Look(Duration patience, long index) {}

    static Look look(MultiMap said) {
        var parameters = new QueryParameters(said, Set.of("wait", "index"));
        var wait = wait(parameters);
        var index = parameters.value("index", "what an answer before said as index", Long::valueOf);
        parameters.finish();
        return new Look(wait, index == null ? 0 : index);
    }

    /**
     * Which decisions to list.
     *
     * @param state null: all
     */
    record Listing(Decision.@Nullable State state, int limit) {}

    static Listing decisions(MultiMap said) {
        var parameters = new QueryParameters(said, Set.of("state", "limit"));
        var listing = new Listing(parameters.word("state", Decision.State.values()), limit(parameters));
        parameters.finish();
        return listing;
    }

    /**
     * Which events to send.
     *
     * @param subject null: any
     * @param since   null: only new events
     * @param follow  false: the response ends after the last event so far
     */
    record Events(Set<EventType> types, @Nullable String subject, @Nullable Duration since, boolean follow) {}

    static Events events(MultiMap said) {
        var parameters = new QueryParameters(said, Set.of("type", "subject", "since", "follow"));
        var types = parameters.value("type", "task, step, agent, decision, topology and types such as task.failed",
                EventType::named);
        var follow = parameters.value("follow", "true and false", Map.of("true", true, "false", false)::get);
        var events = new Events(types == null ? Set.of(EventType.values()) : types, said.get("subject"),
                parameters.duration("since", EventLog.MAX_AGE), !Boolean.FALSE.equals(follow));
        parameters.finish();
        return events;
    }

    static Query tasks(MultiMap said) {
        var parameters = new QueryParameters(said, Set.of("phase", "limit", "after", "since", "submitter", "name"));
        var query = new Query(parameters.word("phase", TaskPhase.values()), limit(parameters),
                parameters.value("after", "what a page before said as next", Long::valueOf),
                parameters.duration("since", MAX_AGE),
                parameters.value("submitter", "all", Map.of("all", true)::get) != null, said.get("name"));
        parameters.finish();
        return query;
    }

    static TaskRequests.ItemQuery items(MultiMap said) {
        var parameters = new QueryParameters(said, Set.of("subtask", "phase", "limit", "after"));
        var query = new TaskRequests.ItemQuery(said.get("subtask"),
                parameters.word("phase", SubtaskState.Phase.values()), limit(parameters),
                Objects.requireNonNullElse(parameters.number("after", 0, 2 * TaskLimits.RUNS), 0));
        parameters.finish();
        return query;
    }

    static TaskRequests.LogQuery logs(MultiMap said) {
        var parameters = new QueryParameters(said, Set.of("item", "limit", "after", "page"));
        var query = new TaskRequests.LogQuery(said.get("item"), limit(parameters),
                Objects.requireNonNullElse(said.get("after"), ""),
                parameters.value("page", "last", Map.of("last", true)::get) != null);
        parameters.finish();
        return query;
    }
}
