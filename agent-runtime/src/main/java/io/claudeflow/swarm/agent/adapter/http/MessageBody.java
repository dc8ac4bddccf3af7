package io.claudeflow.swarm.agent.adapter.http;

import io.claudeflow.swarm.agent.script.OutgoingMessage;
import io.claudeflow.swarm.kit.config.Durations;
import io.claudeflow.swarm.kit.http.JsonFields;
import io.claudeflow.swarm.kit.http.UnreadableRequestException;
import io.vertx.core.buffer.Buffer;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/**
 * The body of {@code POST /v1/messages}: {@code {"to": "coder-1", "topic": "build", "text": "done", "wait": "30s"}}; all but the text is
 * optional.
 *
 * @param patience how long to wait for an answer; null: do not wait for one
 */
record MessageBody(OutgoingMessage outgoing, @Nullable Duration patience) {
    static final Duration MAX_TIMEOUT = Duration.ofDays(1);

    static MessageBody parse(Buffer body) {
        var fields = JsonFields.lenient(body);
        var to = fields.textOrEmpty("to");
        var topic = fields.textOrEmpty("topic");
        var text = fields.textOrEmpty("text");
        var wait = duration("wait", fields.textOrEmpty("wait"));
        fields.finish();
        var outgoing = new OutgoingMessage(to, topic, text);
        if (wait != null && outgoing.to().isEmpty()) {
            throw new UnreadableRequestException("to", "is missing; it is the agent that is asked");
        }
        return new MessageBody(outgoing, wait);
    }

    /** Null: the text is null or empty. */
    static @Nullable Duration duration(String name, @Nullable String text) {
        if (text == null || text.isEmpty()) {
            return null;
        }
        try {
            var duration = Durations.parse(text);
            if (duration.compareTo(MAX_TIMEOUT) <= 0) {
                return duration;
            }
        } catch (IllegalArgumentException e) {
            // Refused below, like a duration that is too long.
        }
        throw new UnreadableRequestException(name, "'" + text + "' is not a duration up to 1d, for example 30s");
    }
}
