package io.claudeflow.swarm.hivemind.adapter.http;

import io.claudeflow.swarm.hivemind.ledger.client.ClientTask;
import io.claudeflow.swarm.hivemind.port.DecisionRequests.Draft;
import io.claudeflow.swarm.hivemind.port.DecisionRequests.Vote;
import io.claudeflow.swarm.kit.http.JsonFields;
import io.claudeflow.swarm.kit.http.UnreadableRequestException;
import io.claudeflow.swarm.mesh.decision.DecisionSettings;
import io.claudeflow.swarm.voting.Question;
import io.vertx.core.buffer.Buffer;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.UUID;

/** Reads bodies of requests about decisions; each method throws UnreadableRequestException. */
final class DecisionBody {
    private static final int UUID_CHARS = 36;
    private static final int QUESTION = 4_096;
    private static final int NAME = 63;
    private static final int CONTENT = 65_536;
    private static final int REASON = 4_096;
    private static final Map<String, Question.Kind> KINDS = Map.of("yesno", Question.Kind.YES_NO, "options",
            Question.Kind.OPTIONS);
    private static final Duration MIN_EXTENSION = Duration.ofSeconds(1);

    private DecisionBody() {}

    /** @param fallback the request id when the body has none */
    static Draft draft(Buffer body, String fallback) {
        var fields = JsonFields.of(body);
        var id = fields.text("requestId", UUID_CHARS);
        if (id != null && !ClientTask.isSession(id)) {
            fields.wrong("requestId", "is '" + id + "', and has to be a UUID in lower case");
        }
        var text = fields.text("question", QUESTION);
        fields.require("question", "what is to be decided");
        var options = fields.objects("options", Question.MAX_OPTIONS).stream().map(DecisionBody::option).toList();
        var kind = fields.word("kind", KINDS);
        boolean yesOrNo = kind == null ? options.isEmpty() : kind == Question.Kind.YES_NO;
        if (yesOrNo != options.isEmpty()) {
            fields.wrong("options", yesOrNo ? "are not for yes or no" : "are missing; they are what may be chosen");
        }
        var consensus = new DecisionSettings(fields.flat("consensus"));
        fields.finish();
        try {
            return new Draft(id == null ? fallback : id, Question.of(text == null ? "" : text, options), consensus);
        } catch (IllegalArgumentException e) {
            throw new UnreadableRequestException("options", String.valueOf(e.getMessage()));
        }
    }

    private static Question.Option option(JsonFields fields) {
        var name = fields.text("name", NAME);
        var content = fields.text("content", 0, CONTENT);
        fields.require("name", "what a ballot says");
        return new Question.Option(name == null ? "" : name, content == null ? "" : content);
    }

    static Vote vote(Buffer body) {
        var fields = JsonFields.of(body);
        var id = fields.text("ballotId", UUID_CHARS);
        var choice = fields.text("choice", QUESTION);
        List<String> ranking = fields.list("ranking", Question.MAX_OPTIONS, NAME);
        if ((choice == null) == ranking.isEmpty()) {
            fields.wrong("choice", "is what one votes for; either that or a ranking is needed");
        }
        var reason = fields.text("reason", 0, REASON);
        var term = fields.number("queenTerm", 0, Integer.MAX_VALUE);
        fields.finish();
        return new Vote(id == null ? UUID.randomUUID().toString() : id,
                choice == null ? String.join(" > ", ranking) : choice, reason == null ? "" : reason,
                term == null ? 0 : term);
    }

    /** {@code {"by": "2m"}}. */
    static Duration more(Buffer body) {
        var fields = JsonFields.of(body);
        var more = fields.duration("by", MIN_EXTENSION);
        fields.require("by", "how much more time there is to be, for example 2m");
        fields.finish();
        return more == null ? MIN_EXTENSION : more;
    }
}
