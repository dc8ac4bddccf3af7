package io.claudeflow.swarm.agent.adapter.http;

import io.claudeflow.swarm.agent.knowledge.FindingStore;
import io.claudeflow.swarm.agent.script.ScriptCalls;
import io.claudeflow.swarm.kit.http.JsonFields;
import io.vertx.core.Future;
import io.vertx.core.buffer.Buffer;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The requests of scripts for findings. */
final class KnowledgeCalls {
    private static final int MAX_BASES = 16;
    private static final int MAX_ID_LENGTH = 64;
    private static final int MAX_RESULTS = 100;
    private static final int FOUND = 3;
    private static final Map<String, String> VERBS = Map.of("confirm", "confirm", "dispute", "dispute", "retract",
            "retract");

    private KnowledgeCalls() {}

    static Future<ScriptApiReply> learn(Buffer body, ScriptCalls run) {
        var fields = JsonFields.lenient(body);
        var text = fields.textOrEmpty("text");
        var bases = fields.list("basedOn", MAX_BASES, MAX_ID_LENGTH);
        boolean lesson = Boolean.TRUE.equals(fields.flag("lesson"));
        fields.finish();
        return run.knowing(knowledge -> {
            if (!lesson) {
                return knowledge.learn(text, bases).map(id -> ScriptApiReply.value("id", id));
            }
            knowledge.hold(text, bases);
            return Future.succeededFuture(ScriptApiReply.nothing());
        });
    }

    static Future<ScriptApiReply> recall(Buffer body, ScriptCalls run) {
        var fields = JsonFields.lenient(body);
        var words = fields.textOrEmpty("words");
        int limit = Objects.requireNonNullElse(fields.number("limit", 1, MAX_RESULTS), FOUND);
        fields.finish();
        return run.knowing(knowledge -> knowledge.recall(words, limit))
                .map(found -> ScriptApiReply.document(found,
                        found.findings().stream().map(KnowledgeCalls::line).collect(Collectors.joining())));
    }

    /** Tabs and line ends in a text become blanks, so that no finding can pose as another one. */
    private static String line(FindingStore.Finding finding) {
        var reason = finding.status().equals("disputed") ? finding.reason() : null;
        return Stream
                .concat(Stream.of(finding.id(), finding.status(), finding.author(), finding.text()),
                        Stream.ofNullable(reason))
                .map(field -> field.replaceAll("\\p{Cc}", " "))
                .collect(Collectors.joining("\t", "", "\n"));
    }

    static Future<ScriptApiReply> review(Buffer body, ScriptCalls run) {
        var fields = JsonFields.lenient(body);
        fields.require("id", "the id of a finding");
        fields.require("verdict", "confirm, dispute or retract");
        var id = fields.text("id", MAX_ID_LENGTH);
        var verb = fields.word("verdict", VERBS);
        var reason = fields.textOrEmpty("reason");
        fields.finish();
        return run
                .knowing(
                        knowledge -> knowledge.review(Objects.requireNonNull(id), Objects.requireNonNull(verb), reason))
                .map(status -> ScriptApiReply.value("status", status));
    }
}
