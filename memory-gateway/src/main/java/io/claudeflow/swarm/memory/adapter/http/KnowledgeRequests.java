package io.claudeflow.swarm.memory.adapter.http;

import io.claudeflow.swarm.kit.http.HttpReply;
import io.claudeflow.swarm.kit.http.JsonFields;
import io.claudeflow.swarm.kit.http.QueryParameters;
import io.claudeflow.swarm.memory.knowledge.Finding;
import io.claudeflow.swarm.memory.knowledge.Findings;
import io.claudeflow.swarm.memory.knowledge.Judged;
import io.claudeflow.swarm.memory.knowledge.Recall;
import io.claudeflow.swarm.mesh.token.Caller;
import io.vertx.core.Future;
import io.vertx.core.MultiMap;
import io.vertx.ext.web.RoutingContext;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** The requests below {@code /v1/knowledge}. They are answered on the memory's event loop. */
public final class KnowledgeRequests {
    static final String PATH = "/v1/knowledge";

    private static final int TEXT_BYTES = 4 << 10;
    private static final int MAX_REASON_LENGTH = 500;
    private static final int MAX_NAME_LENGTH = 512;
    private static final int MAX_BASES = 16;
    private static final int MAX_RESULTS = 100;
    private static final int FOUND = 3;
    private static final Pattern HASH = Pattern.compile("[0-9a-f]{16}");
    private static final Map<String, Finding.Status> VERDICTS = Map.of("confirm", Finding.Status.CONFIRMED, "dispute",
            Finding.Status.DISPUTED, "retract", Finding.Status.RETRACTED);

    private final Findings findings;
    private final Recall recall;

    private record Review(String by, String verdict, String reason, Instant at) {}

    private record Response(String id, String status, @Nullable String reason, @Nullable Float score, String text,
            boolean lesson, @Nullable String failure, String author, @Nullable String task, @Nullable Integer attempt,
            List<String> basedOn, List<Review> reviews, @Nullable String decision, Instant created,
            @Nullable Instant expires) {
        static Response of(Judged judged) {
            var finding = judged.finding();
            return new Response(judged.id(), judged.status().word(),
                    judged.reason().isEmpty() ? null : judged.reason(),
                    judged.score(), finding.text(), finding.lesson(), finding.failure(), finding.author(),
                    finding.task(),
                    finding.attempt(), finding.basedOn(),
                    finding.reviews()
                            .stream()
                            .map(review -> new Review(review.by(), review.verdict().word(), review.reason(),
                                    review.at()))
                            .toList(),
                    finding.decision(), judged.created(), judged.expires());
        }
    }

    public KnowledgeRequests(Findings findings, Recall recall) {
        this.findings = findings;
        this.recall = recall;
    }

    /** By the names of their routes. */
    Map<String, Endpoint> endpoints() {
        var all = new HashMap<String, Endpoint>();
        all.put("POST " + PATH, (_, caller, body) -> add(caller, JsonFields.of(body)));
        all.put("GET " + PATH, (routing, _, _) -> search(QueryParameters.of(routing)));
        all.put("GET " + PATH + "/{id}", (routing, _, _) -> reply(findings.get(id(routing))));
        all.put("POST " + PATH + "/{id}/vote",
                (routing, caller, _) -> reply(findings.vote(caller, id(routing))));
        VERDICTS.forEach((verb, verdict) -> all.put("POST " + PATH + "/{id}/" + verb,
                (routing, caller, body) -> review(caller, id(routing), verdict, JsonFields.of(body))));
        return all;
    }

    private static String id(RoutingContext routing) {
        return Objects.requireNonNull(routing.pathParam("id"));
    }

    private static Future<HttpReply> reply(Future<Judged> finding) {
        return finding.map(judged -> HttpReply.json(200, Response.of(judged)));
    }

    private Future<HttpReply> add(Caller caller, JsonFields body) {
        body.require("text", "what was found out");
        var text = Objects.requireNonNullElse(text(body, "text"), "");
        var failure = text(body, "failure");
        var script = body.text("script", MAX_NAME_LENGTH, HASH, "and has to be 16 hexadecimal digits");
        if (failure != null && !body.has("script")) {
            body.wrong("failure", "belongs to a lesson, which needs script too");
        }
        var finding = new Finding(text, failure, script, caller.account(), body.text("task", MAX_NAME_LENGTH),
                body.number("attempt", 1, Integer.MAX_VALUE),
                body.list("basedOn", MAX_BASES, MAX_NAME_LENGTH).stream().distinct().toList(), List.of(), null);
        boolean echo = Boolean.TRUE.equals(body.flag("recalled"));
        body.finish();
        return findings.add(caller, finding, echo)
                .map(added -> HttpReply.json(added.created() ? 201 : 200, Response.of(added.finding())));
    }

    private static @Nullable String text(JsonFields body, String field) {
        var text = body.text(field, Integer.MAX_VALUE);
        int bytes = text == null ? 0 : text.strip().getBytes(StandardCharsets.UTF_8).length;
        if (text != null && (bytes == 0 || bytes > TEXT_BYTES)) {
            return body.wrong(field, "has " + bytes + " bytes, allowed are 1 to " + TEXT_BYTES);
        }
        return text == null ? null : text.strip();
    }

    private Future<HttpReply> review(Caller caller, String id, Finding.Status verdict, JsonFields body) {
        if (verdict == Finding.Status.DISPUTED) {
            body.require("reason", "why the finding is wrong");
        }
        var reason = Objects.requireNonNullElse(body.text("reason", MAX_REASON_LENGTH), "");
        body.finish();
        return reply(findings.review(caller, id, verdict, reason));
    }

    private Future<HttpReply> search(MultiMap parameters) {
        var query = new QueryParameters(parameters, Set.of("near", "lessons", "script", "limit"));
        var words = query.value("near", "some words", text -> text.isBlank() ? null : text);
        var lessons = query.value("lessons", "true and false", Map.of("true", true, "false", false)::get);
        var script = query.value("script", "16 hexadecimal digits", text -> HASH.matcher(text).matches() ? text : null);
        int limit = Objects.requireNonNullElse(query.number("limit", 1, MAX_RESULTS), FOUND);
        query.finish();
        return recall.find(new Recall.Query(words, Boolean.TRUE.equals(lessons), script, limit))
                .map(found -> HttpReply.json(200,
                        Map.of("method", found.method().word(), "findings",
                                found.findings().stream().map(Response::of).toList())));
    }
}
