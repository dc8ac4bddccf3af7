package io.claudeflow.swarm.agent.adapter.http;

import io.claudeflow.swarm.agent.script.OutgoingMessage;
import io.claudeflow.swarm.kit.config.Durations;
import io.vertx.core.buffer.Buffer;
import java.time.Duration;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The body of {@code POST /v1/messages}: {@code {"to": "coder-1", "topic": "build", "text": "done", "wait": "30s"}}; all but the text is
 * optional.
 *
 * @param patience how long to wait for an answer; null: do not wait for one
 */
record MessageBody(OutgoingMessage outgoing, @Nullable Duration patience) {
    static final Duration LONGEST = Duration.ofDays(1);

    static MessageBody parse(Buffer body) {
        var fields = JsonFields.of(body, Set.of("to", "topic", "text", "wait"));
        var outgoing = new OutgoingMessage(fields.text("to"), fields.text("topic"), fields.text("text"));
        var wait = duration("wait", fields.text("wait"));
        if (wait != null && outgoing.to().isEmpty()) {
            throw JsonFields.invalid("to: is missing; it is the agent that is asked");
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
            if (duration.compareTo(LONGEST) <= 0) {
                return duration;
            }
        } catch (IllegalArgumentException e) {
            // Refused below, like a duration that is too long.
        }
        throw JsonFields.invalid(name + ": '" + text + "' is not a duration up to 1d, for example 30s");
    }
}
