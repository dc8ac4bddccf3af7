package io.claudeflow.swarm.operator.backup;

import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.time.format.DateTimeParseException;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * The name of a backup, such as {@code 20261227-103000-scheduled-7c9e6679}. It says all that listing and pruning need, so they open no file.
 *
 * @param swarm the beginning of the SwarmCluster's UID
 * @param complete false: a part is missing or was copied from an earlier backup, and the name ends in {@code -incomplete}
 */
record BackupId(Instant time, Cause cause, String swarm, boolean complete) {
    static final Comparator<BackupId> NEWEST_FIRST = Comparator.comparing(BackupId::time).reversed();

    private static final DateTimeFormatter TIME = DateTimeFormatter.ofPattern("uuuuMMdd-HHmmss", Locale.ROOT)
            .withZone(ZoneOffset.UTC);
    private static final Pattern FORM = Pattern
            .compile("(\\d{8}-\\d{6})-(scheduled|requested|final)-(\\w{8})(-incomplete)?");
    private static final int DAYS = 7;

    enum Cause {
        SCHEDULED,
        REQUESTED,
        FINAL
    }

    static BackupId of(Instant time, Cause cause, String clusterUid) {
        return new BackupId(time.truncatedTo(ChronoUnit.SECONDS), cause, clusterUid.substring(0, 8), true);
    }

    BackupId incomplete() {
        return new BackupId(time, cause, swarm, false);
    }

    /** Empty for a file that a person has named. */
    static Optional<BackupId> parse(String text) {
        var parts = FORM.matcher(text);
        try {
            return parts.matches()
                    ? Optional.of(new BackupId(TIME.parse(parts.group(1), Instant::from),
                            Cause.valueOf(parts.group(2).toUpperCase(Locale.ROOT)), parts.group(3),
                            parts.group(4) == null))
                    : Optional.empty();
        } catch (DateTimeParseException e) {
            return Optional.empty();
        }
    }

    boolean scheduledBy(String clusterUid) {
        return cause == Cause.SCHEDULED && clusterUid.startsWith(swarm);
    }

    /**
     * The backups to delete: the scheduled ones of this SwarmCluster, except for the newest ones, the last complete one, and the last of
     * each day for a week. Those of a predecessor stay, so that an empty successor never pushes good backups out.
     */
    static List<BackupId> surplus(Collection<BackupId> all, String clusterUid, int keep, Instant now) {
        var own = all.stream().filter(id -> id.scheduledBy(clusterUid)).sorted(NEWEST_FIRST).toList();
        var days = new HashSet<Instant>();
        var surplus = new ArrayList<BackupId>();
        for (int at = 0; at < own.size(); at++) {
            var id = own.get(at);
            boolean daily = days.add(id.time.truncatedTo(ChronoUnit.DAYS))
                    && id.time.isAfter(now.minus(DAYS, ChronoUnit.DAYS));
            if (at >= keep && !daily) {
                surplus.add(id);
            }
        }
        own.stream().filter(BackupId::complete).findFirst().ifPresent(surplus::remove);
        // Each attempt at the final backup has all that the earlier ones have.
        all.stream()
                .filter(id -> id.cause == Cause.FINAL && clusterUid.startsWith(id.swarm))
                .sorted(NEWEST_FIRST)
                .skip(1)
                .filter(id -> !id.complete)
                .forEach(surplus::add);
        return surplus;
    }

    /** The oldest backup that is kept only as the last of its day. It gives way when the volume has no room for a new one. */
    static Optional<BackupId> oldestDaily(Collection<BackupId> all, String clusterUid, int keep) {
        return surplus(all, clusterUid, keep, Instant.MAX).stream().max(NEWEST_FIRST);
    }

    @Override
    public String toString() {
        return TIME.format(time) + "-" + cause.name().toLowerCase(Locale.ROOT) + "-" + swarm
                + (complete ? "" : "-incomplete");
    }
}
