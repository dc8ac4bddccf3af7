package io.claudeflow.swarm.agent.adapter.http;

import io.claudeflow.swarm.agent.script.Submission;
import io.claudeflow.swarm.kit.http.JsonFields;
import io.vertx.core.buffer.Buffer;
import java.util.OptionalInt;

/** The body of {@code POST /v1/tasks}. */
final class TaskBody {
    /** Only the size of the body limits lists and maps here. */
    private static final int MAX_ENTRIES = 1_000_000;

    private TaskBody() {}

    static Submission parse(Buffer body) {
        var fields = JsonFields.lenient(body);
        var name = fields.textOrEmpty("name");
        var script = fields.textOrEmpty("script");
        var parameters = fields.texts("parameters", MAX_ENTRIES);
        var priority = fields.number("priority", 0, 100);
        var agentType = fields.textOrEmpty("agentType");
        var capabilities = fields.list("requiredCapabilities", MAX_ENTRIES, MAX_ENTRIES);
        fields.finish();
        return new Submission(name, script, parameters,
                priority == null ? OptionalInt.empty() : OptionalInt.of(priority), agentType, capabilities);
    }
}
