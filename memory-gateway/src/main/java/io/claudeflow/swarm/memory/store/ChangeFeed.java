package io.claudeflow.swarm.memory.store;

import io.claudeflow.swarm.memory.entry.Changed;
import io.claudeflow.swarm.memory.port.Changes;
import java.util.LinkedHashSet;
import java.util.OptionalLong;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The last changes of all entries in a ring buffer, for any number of readers. Each reader keeps its own position, so a slow reader needs
 * no queue, and notices when it has missed changes. Used on one Vert.x context.
 */
public final class ChangeFeed implements Changes {
    static final int MAX_CHANGES = 10_000;

    private final @Nullable Changed[] changes = new Changed[MAX_CHANGES];
    private final Set<Runnable> readers = new LinkedHashSet<>();
    private long begin;
    private long end;
    private String position = "";

    @Override
    public void changed(Changed change) {
        changes[(int) (end % MAX_CHANGES)] = change;
        end++;
        begin = Math.max(begin, end - MAX_CHANGES);
        if (change.position() != null) {
            position = change.position();
        }
        if (!readers.isEmpty()) {
            Set.copyOf(readers).forEach(Runnable::run);
        }
    }

    @Override
    public void missed() {
        // No reader is at this position, so all of them notice the gap.
        end++;
        begin = end;
        Set.copyOf(readers).forEach(Runnable::run);
    }

    /** The number of the next change. */
    public long end() {
        return end;
    }

    /** The position of the last change; empty when there was none. */
    public String position() {
        return position;
    }

    /** The change with that number, which must be below {@link #end}; null when it is no longer buffered. */
    public @Nullable Changed at(long number) {
        return number < begin ? null : changes[(int) (number % MAX_CHANGES)];
    }

    /** The number after that of the change at a position; empty when the position is unknown or no longer buffered. */
    public OptionalLong after(String wanted) {
        for (long number = end - 1; number >= begin; number--) {
            var change = changes[(int) (number % MAX_CHANGES)];
            if (change != null && wanted.equals(change.position())) {
                return OptionalLong.of(number + 1);
            }
        }
        return OptionalLong.empty();
    }

    /** Calls the reader after every change, until {@link #leave}. */
    public void join(Runnable reader) {
        readers.add(reader);
    }

    public void leave(Runnable reader) {
        readers.remove(reader);
    }
}
