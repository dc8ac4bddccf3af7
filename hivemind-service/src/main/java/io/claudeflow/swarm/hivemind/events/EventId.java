package io.claudeflow.swarm.hivemind.events;

import io.claudeflow.swarm.kit.http.UnreadableRequestException;
import java.util.regex.Pattern;

/**
 * A place in the sequence of events, written as {@code 1042-3}.
 *
 * @param index    of an entry in the Raft log
 * @param position of an event in that entry, from 1; 0 is the place before its first event
 */
public record EventId(long index, int position) {
    private static final Pattern FORM = Pattern.compile("([0-9]{1,18})-([0-9]{1,9})");

    /** Throws UnreadableRequestException if the text is not an id. */
    public static EventId parse(String text) {
        var match = FORM.matcher(text);
        if (!match.matches()) {
            throw new UnreadableRequestException("Last-Event-ID", "has to be the id of an event, for example 1042-3");
        }
        return new EventId(Long.parseLong(match.group(1)), Integer.parseInt(match.group(2)));
    }

    public boolean isAfter(EventId other) {
        return index > other.index || index == other.index && position > other.position;
    }

    @Override
    public String toString() {
        return index + "-" + position;
    }
}
