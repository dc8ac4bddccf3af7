package io.claudeflow.swarm.operator.mesh.feedback;

import io.claudeflow.swarm.forges.JobLog;
import io.claudeflow.swarm.forges.Reviews;
import io.claudeflow.swarm.forges.Reviews.FailedCheck;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.List;
import java.util.Set;

/**
 * The ends of the logs of a pull request's failed jobs.
 *
 * @param text empty if no log was read
 * @param warnings why a log is missing or cut
 */
record FailedLogs(String text, Set<FeedbackWarning> warnings) {
    private static final int MAX_JOBS = 6;
    private static final int MAX_BYTES = 24 << 10;
    private static final int MAX_BYTES_OF_ONE = 16 << 10;
    private static final int MAX_NAME_CHARS = 100;
    private static final Duration TIMEOUT = Duration.ofSeconds(60);
    private static final Duration TIMEOUT_OF_ONE = Duration.ofSeconds(30);

    /**
     * Blocks for at most a minute.
     *
     * @param allowed whether logs may go to a model
     */
    static FailedLogs read(Reviews reviews, List<FailedCheck> failed, boolean allowed) {
        var warnings = EnumSet.noneOf(FeedbackWarning.class);
        var jobs = differentOnesFirst(failed.stream().filter(check -> check.job() != 0).toList());
        if (jobs.size() < failed.size()) {
            warnings.add(FeedbackWarning.LOG_ELSEWHERE);
        }
        if (!jobs.isEmpty() && !allowed) {
            warnings.add(FeedbackWarning.LOGS_OFF);
            return new FailedLogs("", warnings);
        }
        if (jobs.size() > MAX_JOBS) {
            warnings.add(FeedbackWarning.LOGS_TOO_MANY);
            jobs = jobs.subList(0, MAX_JOBS);
        }
        var sections = new ArrayList<String>();
        long deadline = System.nanoTime() + TIMEOUT.toNanos();
        for (var job : jobs) {
            long left = Math.min(deadline - System.nanoTime(), TIMEOUT_OF_ONE.toNanos());
            var log = left <= 0
                    ? JobLog.Missing.UNAVAILABLE
                    : reviews.log(job.job(), Math.min(MAX_BYTES_OF_ONE, MAX_BYTES / jobs.size()),
                            Duration.ofNanos(left));
            switch (log) {
                case JobLog.Text(var text, var complete) -> {
                    sections.add(heading(job) + "\n\n" + text);
                    if (!complete) {
                        warnings.add(FeedbackWarning.LOG_CUT);
                    }
                }
                case JobLog.Missing missing -> warnings.add(switch (missing) {
                    case GONE -> FeedbackWarning.LOG_GONE;
                    case FORBIDDEN -> FeedbackWarning.LOG_FORBIDDEN;
                    case UNAVAILABLE -> FeedbackWarning.LOG_UNAVAILABLE;
                });
            }
        }
        return new FailedLogs(String.join("\n\n", sections), warnings);
    }

    /** The jobs of a matrix, such as test (1) and test (2), mostly fail for one cause, and must not take the place of another job. */
    private static List<FailedCheck> differentOnesFirst(List<FailedCheck> jobs) {
        var seen = new HashMap<String, Integer>();
        var ranks = new HashMap<FailedCheck, Integer>();
        jobs.forEach(
                job -> ranks.put(job, seen.merge(job.name().replaceAll("(?s)[(\\[].*|\\d+", ""), 1, Integer::sum)));
        return jobs.stream().sorted(Comparator.comparingInt(job -> ranks.getOrDefault(job, 0))).toList();
    }

    private static String heading(FailedCheck job) {
        var heading = new StringBuilder("## ");
        job.name().replaceAll("\\R|\\p{Cc}", " ").codePoints().limit(MAX_NAME_CHARS).forEach(heading::appendCodePoint);
        return heading.toString();
    }
}
