package io.claudeflow.swarm.operator.mesh.schedule;

import io.claudeflow.swarm.kit.config.Durations;
import java.time.DateTimeException;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDateTime;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.Map;
import java.util.Objects;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * Computes the times of a schedule. When the clock changes, as for daylight saving time, it behaves like Vixie cron. A schedule whose hour field begins
 * with {@code *} continues in real time. Any other schedule runs once for each of its local times: right after the change if the clock skips that time,
 * and only at the first occurrence if that time occurs twice.
 */
final class CronTimes {
    private static final String EVERY = "@every ";
    private static final Map<String, String> MACROS = Map.of("@hourly", "0 * * * *", "@daily", "0 0 * * *", "@midnight",
            "0 0 * * *", "@weekly", "0 0 * * 0",
            "@monthly", "0 0 1 * *", "@yearly", "0 0 1 1 *", "@annually", "0 0 1 1 *");

    /** Maps a local time to the next scheduled local time. */
    private final UnaryOperator<LocalDateTime> nextLocalTime;
    private final ZoneId zone;
    private final boolean followsRealTime;

    /** Throws an IllegalArgumentException whose message names the invalid field and says how to correct it. */
    CronTimes(String expression, @Nullable String timeZone) {
        var fields = MACROS.getOrDefault(expression.strip(), expression.strip().replace('?', '*'));
        try {
            zone = ZoneId.of(Objects.requireNonNullElse(timeZone, "UTC"));
            nextLocalTime = fields.startsWith(EVERY)
                    ? every(Durations.parse(fields.substring(EVERY.length()).strip()))
                    : new CronFields(fields)::after;
        } catch (DateTimeException e) {
            throw new IllegalArgumentException(
                    "spec.schedule.timeZone: '" + timeZone + "' is not known; give a name such as Europe/Berlin.", e);
        } catch (IllegalArgumentException e) {
            throw new IllegalArgumentException(
                    "spec.schedule.cron: has to have minute, hour, day of the month, month and day of the week, for example */5 * * * * ("
                            + e.getMessage() + ").",
                    e);
        }
        followsRealTime = fields.startsWith(EVERY) || fields.split("\\s+", -1)[1].startsWith("*");
    }

    ZoneId zone() {
        return zone;
    }

    /** Returns the first scheduled time after the given time. Throws IllegalArgumentException if there is none, as for the 30th of February. */
    Instant after(Instant time) {
        var rules = zone.getRules();
        if (followsRealTime) {
            var next = nextLocalTime.apply(LocalDateTime.ofInstant(time, zone)).toInstant(rules.getOffset(time));
            for (var transition = rules.nextTransition(time); transition != null
                    && !next.isBefore(transition.getInstant()); transition = rules
                            .nextTransition(transition.getInstant())) {
                next = nextLocalTime.apply(transition.getDateTimeAfter().minusSeconds(1))
                        .toInstant(transition.getOffsetAfter());
            }
            return next;
        }
        var local = LocalDateTime.ofInstant(time, zone);
        while (true) {
            local = nextLocalTime.apply(local);
            var transition = rules.getTransition(local);
            var next = transition != null && transition.isGap()
                    ? transition.getInstant()
                    : local.atZone(zone).toInstant();
            if (next.isAfter(time)) {
                return next;
            }
        }
    }

    /** Runs are named by their minute, so the interval is rounded up to whole minutes. The intervals are counted from the beginning of 1970. */
    private static UnaryOperator<LocalDateTime> every(Duration interval) {
        long seconds = 60L * Math.clamp(Math.ceilDiv(interval.toSeconds(), 60), 1, Integer.MAX_VALUE / 60);
        return time -> LocalDateTime.ofEpochSecond(
                (Math.floorDiv(time.toEpochSecond(ZoneOffset.UTC), seconds) + 1) * seconds, 0, ZoneOffset.UTC);
    }

    /**
     * Returns the last scheduled time that is after {@code since} and not after {@code now}, or null if there is none. The search looks back from {@code
     * now} over a period that doubles in each round.
     */
    @Nullable
    Instant last(Instant since, Instant now) {
        for (var lookBack = Duration.ofMinutes(1);; lookBack = lookBack.multipliedBy(2)) {
            var from = now.minus(lookBack).isAfter(since) ? now.minus(lookBack) : since;
            Instant last = null;
            for (var next = after(from); !next.isAfter(now); next = after(next)) {
                last = next;
            }
            if (last != null || from.equals(since)) {
                return last;
            }
        }
    }
}
