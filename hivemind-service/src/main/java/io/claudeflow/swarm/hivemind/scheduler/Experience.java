package io.claudeflow.swarm.hivemind.scheduler;

import io.claudeflow.swarm.hivemind.ledger.step.Assignment;
import io.claudeflow.swarm.kit.config.Durations;
import io.claudeflow.swarm.mesh.hivemind.AvoidedAgent;
import io.claudeflow.swarm.mesh.hivemind.StepKey;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Tracks which agents fail at which scripts. A failure counts against an agent only when the step then succeeds on another agent, so a broken script
 * counts against nobody. Agents are identified by their pods' UIDs, so a new pod starts without a history. Times are logged milliseconds.
 */
public final class Experience {
    /** The wildcard that stands for all kinds of scripts. */
    static final String ALL = "*";

    /** An agent is avoided after it has failed this many steps of one script in a row, or this many different scripts in a row. */
    private static final int STRIKES_TO_AVOID = 3;
    private static final long FIRST_PAUSE_MILLIS = Duration.ofMinutes(1).toMillis();
    private static final long MAX_PAUSE_MILLIS = Duration.ofHours(1).toMillis();
    /** How long a retry waits for another agent, which may be busy for hours. */
    private static final long OTHER_AGENT_TIMEOUT_MILLIS = Duration.ofMinutes(5).toMillis();
    private static final int MAX_STREAKS = 10_000;
    private static final int MAX_ERROR_LENGTH = 120;
    private static final int MAX_ANNOUNCED_AGENTS = 16;

    private final Map<StepId, List<Failure>> failures = new HashMap<>();
    /** The streaks, ordered by their last failure, the oldest first. */
    private final LinkedHashMap<Pair, Streak> streaks = new LinkedHashMap<>();
    /** The streaks whose agents are avoided now, in the order in which their pauses began. */
    private final LinkedHashMap<Pair, Streak> avoided = new LinkedHashMap<>();
    private long revision;
    private long now;

    private record StepId(String taskUid, String path) {
        static StepId of(StepKey key) {
            return new StepId(key.taskUid(), key.path());
        }
    }

    private record Pair(String pod, String kind) {}

    /** @param streaks the two streaks that the failure belongs to: the agent's streak for this script, and its streak for all scripts */
    private record Failure(Assignment by, String error, long time, List<Streak> streaks) {}

    /** The failures of an agent since its last success. */
    private static final class Streak {
        final Pair pair;
        final String agent;
        final Set<String> strikes = new HashSet<>();
        String error = "";
        long pause;
        long until;

        Streak(Pair pair, String agent) {
            this.pair = pair;
            this.agent = agent;
        }
    }

    /** An attempt has failed on an agent that was not lost. */
    public void failed(StepKey step, String kind, Assignment by, String error) {
        var agentStreaks = Stream.of(kind, ALL).map(one -> streak(new Pair(by.podUid(), one), by.agentName())).toList();
        var stepFailures = failures.computeIfAbsent(StepId.of(step), _ -> new ArrayList<>());
        stepFailures.removeIf(earlier -> earlier.by().podUid().equals(by.podUid()));
        stepFailures.add(new Failure(by, error.replace("\0", ""), now, agentStreaks));
    }

    private Streak streak(Pair pair, String agent) {
        var streak = Objects.requireNonNullElseGet(streaks.get(pair), () -> new Streak(pair, agent));
        streaks.putLast(pair, streak);
        if (streaks.size() > MAX_STREAKS) {
            forget(streaks.firstEntry().getKey());
        }
        return streak;
    }

    private void forget(Pair pair) {
        streaks.remove(pair);
        if (avoided.remove(pair) != null) {
            revision++;
        }
    }

    /** Whether nothing has failed lately, so that a success changes nothing. */
    public boolean empty() {
        return streaks.isEmpty() && failures.isEmpty();
    }

    public void succeeded(StepKey step, String kind, Assignment by) {
        forget(new Pair(by.podUid(), kind));
        forget(new Pair(by.podUid(), ALL));
        for (var failure : failures.getOrDefault(StepId.of(step), List.of())) {
            for (var streak : failure.streaks()) {
                // A streak that a success has ended meanwhile is no longer listed.
                if (streaks.get(streak.pair) == streak && failure.time() >= streak.until) {
                    strike(streak, streak.pair.kind().equals(ALL) ? kind : step.taskUid() + "/" + step.path(), failure);
                }
            }
        }
        ended(step);
    }

    private void strike(Streak streak, String stepOrScript, Failure failure) {
        streak.strikes.add(stepOrScript);
        if (streak.pause > 0 || streak.strikes.size() >= STRIKES_TO_AVOID) {
            streak.strikes.clear();
            streak.pause = Math.clamp(2 * streak.pause, FIRST_PAUSE_MILLIS, MAX_PAUSE_MILLIS);
            streak.until = now + streak.pause;
            streak.error = abbreviate(failure.error());
            avoided.put(streak.pair, streak);
            revision++;
        }
    }

    private static String abbreviate(String error) {
        return error.codePoints()
                .limit(MAX_ERROR_LENGTH)
                .map(character -> Character.isISOControl(character) ? ' ' : character)
                .collect(StringBuilder::new, StringBuilder::appendCodePoint, StringBuilder::append)
                .toString();
    }

    /** Forgets the failures of a step that will not run again. */
    public void ended(StepKey step) {
        failures.remove(StepId.of(step));
    }

    /** Sets the time, and ends the pauses that are over. */
    public void at(long time) {
        now = time;
        if (avoided.values().removeIf(streak -> streak.until <= time)) {
            revision++;
        }
    }

    /** Grows whenever the set of avoided agents changes. */
    public long revision() {
        return revision;
    }

    /** The error of a step's last attempt that failed; null: none is known. */
    public @Nullable String lastError(StepKey step) {
        var stepFailures = failures.isEmpty() ? null : failures.get(StepId.of(step));
        return stepFailures == null ? null : stepFailures.getLast().error();
    }

    /** The pods that a retry should not go to. */
    Set<String> failedAt(StepKey step) {
        var stepFailures = failures.isEmpty() ? null : failures.get(StepId.of(step));
        return stepFailures == null || now - stepFailures.getLast().time() >= OTHER_AGENT_TIMEOUT_MILLIS
                ? Set.of()
                : stepFailures.stream().map(failure -> failure.by().podUid()).collect(Collectors.toSet());
    }

    /** The avoided pods, by the kind of script or {@link #ALL}. */
    Map<String, Set<String>> avoidedPods() {
        return avoided.keySet()
                .stream()
                .collect(Collectors.groupingBy(Pair::kind, Collectors.mapping(Pair::pod, Collectors.toSet())));
    }

    /** Explains why a step is kept from an agent that may be free, as the end of a sentence. Empty if the step may go to any agent. */
    public String reason(StepKey step, String kind) {
        var last = failedAt(step).isEmpty() ? null : Objects.requireNonNull(failures.get(StepId.of(step))).getLast();
        if (last != null) {
            return "; it waits for another agent than " + last.by().agentName() + ", where it has failed: "
                    + abbreviate(last.error());
        }
        return avoided.values()
                .stream()
                .filter(streak -> streak.pair.kind().equals(kind) || streak.pair.kind().equals(ALL))
                .findFirst()
                .map(streak -> "; " + streak.agent + " is avoided, because it fails where others succeed: "
                        + streak.error)
                .orElse("");
    }

    /** The agents that are avoided now, the latest first. */
    public List<AvoidedAgent> news() {
        return avoided.sequencedValues()
                .reversed()
                .stream()
                .limit(MAX_ANNOUNCED_AGENTS)
                .map(streak -> new AvoidedAgent(Integer.toHexString(streak.pair.hashCode()) + "." + streak.until,
                        streak.agent + " has failed at "
                                + (streak.pair.kind().equals(ALL) ? "several scripts" : "a script")
                                + " with which other agents succeed. For "
                                + Durations.format(Duration.ofMillis(streak.pause))
                                + " it gets "
                                + (streak.pair.kind().equals(ALL) ? "no work" : "no work with that script")
                                + " that others can do. Its last error: " + streak.error))
                .toList();
    }

    /**
     * Serializes, for the next leader, the agents that have been avoided since their last success. The pause that ends last comes first, and the text
     * has at most that many bytes.
     */
    public String saved(int bytes) {
        var text = new StringBuilder();
        int used = 0;
        for (var streak : streaks.values()
                .stream()
                .filter(one -> one.pause > 0)
                .sorted(Comparator.comparingLong(one -> -one.until))
                .toList()) {
            var line = String.join(" ", streak.pair.pod(), streak.pair.kind(), streak.agent,
                    String.valueOf(streak.pause), String.valueOf(streak.until), streak.error) + "\n";
            used += line.getBytes(StandardCharsets.UTF_8).length;
            if (used <= bytes) {
                text.append(line);
            }
        }
        return text.toString();
    }

    /** Restores the state that {@link #saved} has returned. Lines that a later release writes in another format are skipped. */
    public void load(String saved) {
        saved.lines().map(line -> line.split(" ", 6)).forEach(fields -> {
            if (fields.length == 6 && fields[3].matches("\\d{1,18}") && fields[4].matches("\\d{1,18}")) {
                var streak = streak(new Pair(fields[0], fields[1]), fields[2]);
                streak.pause = Long.parseLong(fields[3]);
                streak.until = Long.parseLong(fields[4]);
                streak.error = fields[5];
                avoided.put(streak.pair, streak);
                revision++;
            }
        });
    }
}
