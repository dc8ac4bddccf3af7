package io.claudeflow.swarm.agent.adapter.http;

import io.claudeflow.swarm.agent.script.Percent;
import io.claudeflow.swarm.kit.http.JsonFields;
import io.claudeflow.swarm.kit.http.UnreadableRequestException;
import io.vertx.core.buffer.Buffer;

/** The body of {@code POST /v1/progress}: {@code {"percent": 40, "message": "half way"}}; the message is optional. */
record ProgressBody(Percent percent, String message) {
    private static final int MESSAGE = 1_024;

    static ProgressBody parse(Buffer body) {
        var fields = JsonFields.lenient(body);
        var percent = fields.number("percent", 0, 100);
        var message = fields.textOrEmpty("message");
        fields.finish();
        if (percent == null) {
            throw new UnreadableRequestException("percent", "is missing; allowed are 0 to 100");
        }
        return new ProgressBody(new Percent(percent),
                message.substring(0, Math.min(MESSAGE, message.length())));
    }
}
